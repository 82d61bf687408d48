using Procedures.Api.Storage.Register.People;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>
/// The one rule by which pages, emails and papers name a person. Somebody with a namesake gets a note after the name:
/// "Lò Văn An (sinh năm 1972)". The note is the first description that differs for all the namesakes, so it shows no
/// more personal
/// data than needed.
/// </summary>
/// <param name="reader">null for an email, which gives no more than the year of birth</param>
public sealed class DistinctNames(NamesakeGroups groups, Language language, ViewContext? reader = null)
{
    public static readonly DistinctNames None = new(NamesakeGroups.None, Language.Vietnamese);

    public bool HasNamesakes => !groups.IsEmpty;

    internal NamesakeGroups Groups => groups;

    /// <summary>False for a paper that was made before the year of admission became a note.</summary>
    internal bool UsesAdmissionYear { get; init; } = true;

    public string GetName(PersonId person, string name) => NoteOf(person) is { } note ? $"{name} ({note})" : name;

    /// <summary>Names the subject of a case as a paper writes it.</summary>
    public string OfSubject(Subject subject)
    {
        var name = PersonNames.FixCapitalisation(subject.Name);
        return subject.Person is { } person ? GetName(person, name) : name;
    }

    /// <summary>For a text that has the date of birth anyway. It gets a note only if that date is not enough.</summary>
    public string BesideBirthDate(PersonId person, string name) =>
        DistinguishesAll(groups.ListWith(person), namesake => namesake.Born?.ToString()) ? name : GetName(person, name);

    /// <summary>Puts the note into the name of a case: "Lò Văn An, năm 2026". A title without the name stays as it is.</summary>
    public string InCaseName(PersonId? subject, string caseName)
    {
        if (
            subject is not { } person
            || Array.Find(groups.ListWith(person), other => other.Id == person) is not { } namesake
        )
            return caseName;
        if (NameIn(caseName) != namesake.Name)
            return caseName;
        var rest = caseName[namesake.Name.Length..];
        var period = rest.StartsWith(" (", StringComparison.Ordinal) ? rest[(rest.IndexOf(')') + 1)..] : rest;
        return GetName(person, namesake.Name) + period;
    }

    /// <summary>Returns the name of a case without its note and its period.</summary>
    public static string NameIn(string caseName) => caseName.Split([" (", ", "], 2, StringSplitOptions.None)[0];

    private string? NoteOf(PersonId id)
    {
        var namesakes = groups.ListWith(id);
        if (namesakes.Length == 0)
            return null;
        Func<PersonSummary, string?>[] descriptions = [YearOfBirth, Cell, YearAndCell, DateOfBirth, YearOfAdmission];
        var describe = Array.Find(descriptions, description => DistinguishesAll(namesakes, description)) ?? EntryNumber;
        return describe(namesakes.First(person => person.Id == id));
    }

    private static bool DistinguishesAll(PersonSummary[] namesakes, Func<PersonSummary, string?> description) =>
        namesakes.Select(description).OfType<string>().Distinct().Count() == namesakes.Length;

    private string? YearOfBirth(PersonSummary person) =>
        person.Born is { First.Year: var year } ? language.Say($"sinh năm {year}", $"born {year}") : null;

    private string? Cell(PersonSummary person) => reader?.OrganisationWithParents(person.Cell);

    private string? YearAndCell(PersonSummary person) =>
        YearOfBirth(person) is { } year && Cell(person) is { } cell ? $"{year}, {cell}" : Cell(person);

    private string? DateOfBirth(PersonSummary person) =>
        person.Born is { } born && MayLookUp(person) ? language.Say($"sinh {born}", $"born {born}") : null;

    private string? YearOfAdmission(PersonSummary person) =>
        UsesAdmissionYear && person.Joined is { Year: var year } && MayLookUp(person)
            ? language.Say($"vào Đảng năm {year}", $"admitted {year}")
            : null;

    private string EntryNumber(PersonSummary person) => language.Say($"mã số {person.Id}", $"ID {person.Id}");

    private bool MayLookUp(PersonSummary person) =>
        reader is not null && reader.Viewer.Sees(reader.Organisations.PathAt(person.Cell, reader.Today));
}
