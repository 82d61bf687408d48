using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Register.People;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>
/// Finds the namesakes on a list of people from several cells. <see cref="ViewContext.Names"/> knows only those who
/// share a cell.
/// </summary>
[Singleton]
public sealed class Namesakes(PersonStore register, ViewContexts views)
{
    /// <summary>Caches normalized names, because one request reads the same cell several times.</summary>
    private static readonly Recent<string, string> Spellings = new(capacity: 4_096, SameWords.Normalize);

    /// <param name="people">everybody whom one page lists; a person may occur several times</param>
    public async Task<DistinctNames> AmongAsync(
        IEnumerable<(PersonId Person, string Name)> people,
        Viewer viewer,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        return new(await GroupsAsync([.. people], context.Namesakes), language, context);
    }

    /// <summary>
    /// Tells the people on a paper apart from each other, and from the members of its case's cell. It uses what the
    /// register said when the paper was made, so a later correction does not change the paper.
    /// </summary>
    /// <param name="context">whose page shows the names; null for a paper</param>
    internal async Task<DistinctNames> OnPaperAsync(
        IEnumerable<(PersonId Person, string Name)> people,
        OrganisationId organisation,
        Instant madeAt,
        ViewContext? context = null
    )
    {
        context ??= views.Context(views.ProvinceReader(), Language.Vietnamese);
        var known = (await register.ListedAsync(organisation, madeAt)).ToDictionary(person => person.Id);
        var listed = people.Concat(known.Values.Select(person => (Person: person.Id, person.Name))).ToList();
        var namesakesToday = listed.SelectMany(entry => context.Namesakes.ListWith(entry.Person)).Distinct().ToArray();
        foreach (var namesake in namesakesToday)
            if (await FindAsOfPaperAsync(namesake.Id) is { } asOfPaper)
                listed.Add((asOfPaper.Id, asOfPaper.Name));

        var groups = new List<PersonSummary[]>();
        foreach (var ids in ByName(listed))
        {
            if (ids.Count() == 1 && !known.ContainsKey(ids.First()))
                continue;
            var group = new List<PersonSummary>();
            foreach (var id in ids)
                if (await FindAsOfPaperAsync(id) is { } asOfPaper)
                    group.Add(asOfPaper);
            groups.Add([.. group]);
        }
        return new(new(groups, context.Namesakes), context.Language, context);

        async Task<PersonSummary?> FindAsOfPaperAsync(PersonId id)
        {
            if (
                !known.TryGetValue(id, out var person) && (person = await register.SummaryAsync(id, madeAt)) is not null
            )
                known[id] = person;
            return person;
        }
    }

    /// <summary>
    /// Returns when a name or a date of birth of these people was last corrected; null if none was since that moment.
    /// </summary>
    internal async Task<Instant?> LastCorrectionAsync(IEnumerable<PersonId> people, Instant since)
    {
        var histories = await register.ChangedSinceAsync(people.Distinct(), since);
        var rows = histories
            .Select(history => CorrectedDetails.Since([.. history], since))
            .SelectMany(details => new[] { details?.Renamed, details?.Redated });
        return rows.OfType<MemberRow>().MaxBy(row => row.RecordedAt)?.RecordedAt;
    }

    /// <summary>
    /// Names people by the old rule, for a paper that was made before <c>MergeFieldRevision.Namesakes</c>.
    /// </summary>
    internal async Task<DistinctNames> AsOnEarlierPapersAsync(
        IEnumerable<(PersonId Person, string Name)> people,
        OrganisationId organisation
    )
    {
        var groups = await GroupsAsync(
            [.. people, .. await register.MembersOfAsync(organisation)],
            NamesakeGroups.None
        );
        var context = views.Context(views.ProvinceReader(), Language.Vietnamese);
        return new(groups, context.Language, context) { UsesAdmissionYear = false };
    }

    private static IEnumerable<IGrouping<string, PersonId>> ByName(
        IEnumerable<(PersonId Person, string Name)> people
    ) => people.DistinctBy(entry => entry.Person).GroupBy(entry => Spellings.Get(entry.Name), entry => entry.Person);

    private async Task<NamesakeGroups> GroupsAsync((PersonId Person, string Name)[] listed, NamesakeGroups inCells)
    {
        var known = listed
            .SelectMany(entry => inCells.ListWith(entry.Person))
            .DistinctBy(person => person.Id)
            .ToDictionary(person => person.Id);
        var groups = ByName(listed.Concat(known.Values.Select(person => (person.Id, person.Name))))
            .Where(group => group.Count() > 1)
            .ToArray();
        foreach (var (id, person) in await register.SummariesAsync(groups.SelectMany(ids => ids).Except(known.Keys)))
            known[id] = person;
        return new(
            groups.Select(group => group.Select(known.GetValueOrDefault).OfType<PersonSummary>().ToArray()),
            inCells
        );
    }
}
