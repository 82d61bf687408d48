using System.Runtime.CompilerServices;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.FactLoading;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Timers;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Occasions;

/// <summary>
/// Opens the cases of a period for every organisation or member in scope, in blocks. Each case is stored with the key of its occasion. If a
/// host dies midway, the finished blocks stay and the next run opens the rest.
/// </summary>
public sealed class PeriodOpenings(
    IDatabase database,
    CaseRunner runner,
    ReferenceDataCache referenceData,
    DueWorkStore members,
    OpeningStore reads,
    KeptRecordStore records,
    ILogger<PeriodOpenings> log
)
{
    // kept small: officials are working on the morning when thousands of meetings open, and each of their steps waits for a block
    private const int Block = 8;
    private static readonly JsonElement NothingGiven = JsonSerializer.SerializeToElement(new { });

    /// <returns>how many were opened</returns>
    public async Task<int> RunAsync(
        Definition definition,
        FirstDay firstDay,
        Instant now,
        CancellationToken cancel = default
    )
    {
        var opened = 0;
        var noted = new Dictionary<FactKey, object?>();
        var block = new List<OpenCase>(Block);
        await foreach (var due in DueAsync(definition, firstDay, now, noted, cancel))
        {
            block.Add(due);
            if (block.Count < Block)
                continue;
            opened += await OpenAsync(definition, block, noted, cancel);
            block.Clear();
        }
        return opened + (block.Count > 0 ? await OpenAsync(definition, block, noted, cancel) : 0);
    }

    /// <summary>Counts the cases that it would open on the morning of a day, with the register as it is now.</summary>
    public async Task<int> CountAsync(
        Definition definition,
        FirstDay firstDay,
        DateOnly day,
        CancellationToken cancel = default
    )
    {
        var count = 0;
        await foreach (var _ in DueAsync(definition, firstDay, Instant.StartOf(day), [], cancel))
            count++;
        return count;
    }

    /// <param name="noted">receives the facts read for all organisations, which the caller reuses to open their cases</param>
    private async IAsyncEnumerable<OpenCase> DueAsync(
        Definition definition,
        FirstDay firstDay,
        Instant now,
        Dictionary<FactKey, object?> noted,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var current = await referenceData.RefreshAsync(cancel);
        var since = firstDay.EarliestDay();
        var loader = new FactLoader(queries => database.ReadAsync(cancel, queries), now);
        if (Own(definition).Any(opening => opening.OfOrganisations))
        {
            var had = await HadAsync(definition, ofOrganisations: true, current, now, cancel);
            Organisation[] asked = [.. current.Directory.All.Where(organisation => !had.All(organisation.Id.Value))];
            if (asked.Length > 0)
                foreach (var (key, value) in await reads.NotedAsync(current.Directory, cancel))
                    noted[key] = value;
            var facts = Facts(current, noted);
            foreach (var organisation in asked)
            foreach (
                var occasion in await OccasionsAsync(
                    facts,
                    new Subject(Subject.OrganisationKind, null, organisation.Id, organisation.Name),
                    organisation.Id,
                    period => had.Of(period, organisation.Id.Value)
                )
            )
                yield return new OpenCase(
                    CaseIds.New(),
                    organisation.Id,
                    new Subject(Subject.OrganisationKind, null, organisation.Id, organisation.Name),
                    NothingGiven
                )
                {
                    By = Actor.Clock,
                    Occasion = occasion,
                };
        }
        if (Own(definition).Any(opening => !opening.OfOrganisations))
        {
            var had = await HadAsync(definition, ofOrganisations: false, current, now, cancel);
            var asked = Own(definition).All(opening => opening.Records is not null)
                ? HoldersAsync(definition, now, cancel)
                : AskedAsync(definition, current.Directory, had, loader, now.Day, cancel);
            await foreach (var record in asked)
            foreach (
                var occasion in await OccasionsAsync(current.Facts(), SubjectValues.Of(record), record.Cell, period =>
                    had.Of(period, record.Id.Value)
                )
            )
                yield return new OpenCase(CaseIds.New(), record.Cell, SubjectValues.Of(record), NothingGiven)
                {
                    By = Actor.Clock,
                    Occasion = occasion,
                };
        }

        async Task<IReadOnlyList<Occasion>> OccasionsAsync(
            Facts facts,
            Subject subject,
            OrganisationId organisation,
            Func<string, bool> had
        )
        {
            bool Opens(Period? period) => firstDay.Opens(organisation, period, current.Directory, now.Day);
            if (!Opens(period: null))
                return [];
            while (true)
            {
                var due = Openings.Due(definition, facts, subject, organisation, now, since, had);
                if (due.Needs.IsEmpty)
                    return [.. due.Occasions.Where(occasion => Opens(occasion.Period))];
                await loader.AddAsync(facts, due.Needs);
            }
        }
    }

    /// <summary>
    /// Finds the subjects that already have a case for the periods around today, so that they are not checked again. If values other than
    /// the period matter, they are looked up when the block is written.
    /// </summary>
    private async Task<Had> HadAsync(
        Definition definition,
        bool ofOrganisations,
        ReferenceData current,
        Instant now,
        CancellationToken cancel
    )
    {
        var (near, open) = Openings.Periods(definition, ofOrganisations, current.Facts(), now);
        var opened = new Dictionary<string, HashSet<int>>();
        foreach (var period in near)
            opened.Add(period, await reads.OpenedAsync(definition.Id, period, ofOrganisations, cancel));
        return new(opened, open);
    }

    /// <param name="Open">the periods for which a case may be due today for any subject; null if that depends on the subject</param>
    private sealed record Had(Dictionary<string, HashSet<int>> Opened, ImmutableArray<string>? Open)
    {
        public bool Of(string period, int subject) => Opened.GetValueOrDefault(period)?.Contains(subject) == true;

        /// <summary>Whether the subject has a case for every open period, so that nothing can be due today.</summary>
        public bool All(int subject) => Open is { } open && open.All(period => Of(period, subject));
    }

    /// <summary>The members who have a record of a kind for which the procedure opens cases.</summary>
    private async IAsyncEnumerable<MemberRecord> HoldersAsync(
        Definition definition,
        Instant now,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var seen = new HashSet<PersonId>();
        foreach (var opening in Own(definition))
        foreach (
            var kept in await records.WithinAsync(
                new(opening.Records!, OrganisationDirectory.Everywhere),
                now.Day,
                now,
                cancel
            )
        )
            if (kept.Member is { } member && seen.Add(member.Id))
                yield return member;
    }

    /// <summary>
    /// Returns the members to check. If every opening requires a post, only the holders are returned, so that the whole register is not
    /// read for a few hundred leaders.
    /// </summary>
    private async IAsyncEnumerable<MemberRecord> AskedAsync(
        Definition definition,
        OrganisationDirectory directory,
        Had had,
        FactLoader loader,
        DateOnly today,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        if (had.Open is { IsEmpty: true })
            yield break;
        var posts = Own(definition)
            .Where(opening => !opening.OfOrganisations)
            .Select(opening => PostsAskedBy(opening.Scope))
            .ToArray();
        if (posts.Length > 0 && posts.All(asked => asked is not null))
        {
            var roles = posts.SelectMany(asked => asked!).Distinct().ToArray();
            foreach (
                var person in directory
                    .All.SelectMany(organisation =>
                        roles.SelectMany(role => directory.PostAt(organisation.Id, role, today))
                    )
                    .Select(post => post.Person)
                    .Distinct()
                    .Where(person => !had.All(person.Value))
            )
                if (await loader.LoadAsync(new MemberFact(person, today)) is MemberRecord record)
                    yield return record;
            yield break;
        }
        foreach (var state in StatesAsked(definition))
        await foreach (var record in members.MembersAsync(state, today, cancel))
            if (!had.All(record.Id.Value))
                yield return record;
    }

    /// <summary>Returns the posts of which the condition requires one; null if it requires none.</summary>
    private static string[]? PostsAskedBy(Condition condition) =>
        condition switch
        {
            Compare
            {
                Field: PathTerm { Path: "subject.posts" },
                Operator: Operator.In,
                Value: LiteralTerm { Value: var roles }
            } => [.. roles.Items.Select(role => role.Print())],
            All all => all.Conditions.Select(PostsAskedBy).FirstOrDefault(posts => posts is not null),
            _ => null,
        };

    /// <summary>
    /// Returns the member states to read, each once. If any opening names no state, returns only null, which means everybody.
    /// </summary>
    private static string?[] StatesAsked(Definition definition)
    {
        string?[] states =
        [
            .. Own(definition)
                .Where(opening => !opening.OfOrganisations)
                .Select(opening => DailyOpenings.StateAskedBy(opening.Scope))
                .Distinct(),
        ];
        return states.Contains(null) ? [null] : states;
    }

    /// <summary>Returns the openings that open cases, without those that only suggest them.</summary>
    private static IEnumerable<Opening> Own(Definition definition) =>
        definition.Start.Openings.Where(opening => opening.Suggest is null);

    private static Facts Facts(ReferenceData current, Dictionary<FactKey, object?> noted)
    {
        var facts = current.Facts();
        foreach (var (key, value) in noted)
            facts.Add(key, value);
        return facts;
    }

    private async Task<int> OpenAsync(
        Definition definition,
        List<OpenCase> block,
        Dictionary<FactKey, object?> noted,
        CancellationToken cancel
    )
    {
        var opened = 0;
        foreach (var (result, asked) in (await runner.OpenManyAsync(definition.Id, block, noted, cancel)).Zip(block))
        {
            if (result is RunResult.Done)
                opened++;
            // the case may exist already, and a need-to-know one is then refused without its id
            else if (
                result is RunResult.Refused { Other: null } refused
                && refused.Refusal.Code != Refusal.SpeakFirst.Code
            )
                log.LogWarning(
                    "No case of {Procedure} was opened for {Subject} in organisation {Organisation}: {Reason}",
                    definition.Id,
                    asked.Subject.Person?.ToString() ?? "itself",
                    asked.Organisation,
                    refused.Refusal.Sentence.En
                );
        }
        return opened;
    }
}
