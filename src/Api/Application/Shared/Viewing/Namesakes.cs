using Procedures.Api.Storage.Register;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>Tells apart the people of one list who have the same name.</summary>
public sealed class Namesakes(PersonStore register, ViewContexts views)
{
    /// <summary>One visit asks about the same cell several times.</summary>
    private static readonly Recent<string, string> Spellings = new(places: 4_096, SameWords.Of);

    /// <param name="people">everybody whom one page lists; a person may occur several times</param>
    public async Task<DistinctNames> AmongAsync(
        IEnumerable<(PersonId Person, string Name)> people,
        Viewer viewer,
        Language language
    )
    {
        var groups = people
            .DistinctBy(entry => entry.Person)
            .GroupBy(entry => Spellings.Of(entry.Name), entry => entry.Person)
            .Where(group => group.Count() > 1)
            .ToArray();
        if (groups.Length == 0)
            return DistinctNames.None;

        var summaries = await register.SummariesAsync(groups.SelectMany(group => group));
        var context = views.Context(viewer, language);
        var notes = groups.SelectMany(group =>
            NotesOf([.. group.Select(summaries.GetValueOrDefault).OfType<PersonSummary>()], context)
        );
        return new(notes.ToDictionary());
    }

    /// <summary>Tells the people whom a case names apart from each other, and from the other members of its cell.</summary>
    public async Task<DistinctNames> InCaseAsync(
        IEnumerable<KeyValuePair<PersonId, string>> named,
        OrganisationId organisation,
        Viewer viewer,
        Language language
    )
    {
        var ofCell = await register.MembersOfAsync(organisation);
        return await AmongAsync(named.Select(person => (person.Key, person.Value)).Concat(ofCell), viewer, language);
    }

    /// <summary>Uses the first description that is different for everybody, so that it shows no more personal data than needed.</summary>
    private static Dictionary<PersonId, string> NotesOf(PersonSummary[] namesakes, ViewContext context)
    {
        Func<PersonSummary, string?>[] descriptions = [YearOfBirth, Cell, YearAndCell, DateOfBirth];
        var describe = Array.Find(descriptions, TellsApart) ?? EntryNumber;
        return namesakes.ToDictionary(person => person.Id, person => describe(person)!);

        bool TellsApart(Func<PersonSummary, string?> description) =>
            namesakes.Select(description).OfType<string>().Distinct().Count() == namesakes.Length;

        string? YearOfBirth(PersonSummary person) =>
            person.Born is { First.Year: var year } ? context.Say($"sinh năm {year}", $"born {year}") : null;

        string? Cell(PersonSummary person) => context.OrganisationWithParents(person.Cell);

        string? YearAndCell(PersonSummary person) =>
            YearOfBirth(person) is { } year ? $"{year}, {Cell(person)}" : Cell(person);

        string? DateOfBirth(PersonSummary person) =>
            person.Born is { } born && context.Viewer.Sees(context.Organisations.PathAt(person.Cell, context.Today))
                ? context.Say($"sinh {born}", $"born {born}")
                : null;

        string? EntryNumber(PersonSummary person) => context.Say($"mã số {person.Id}", $"ID {person.Id}");
    }
}

/// <summary>The names of the people on one page, with a note for each namesake: "Lò Văn An (sinh năm 1972)".</summary>
public sealed class DistinctNames(IReadOnlyDictionary<PersonId, string> notes)
{
    public static readonly DistinctNames None = new(new Dictionary<PersonId, string>());

    public bool HasNamesakes => notes.Count > 0;

    public string Of(PersonId person, string name) =>
        notes.TryGetValue(person, out var note) ? $"{name} ({note})" : name;
}
