using Procedures.Organisations;

namespace Procedures.Figures.Forms;

/// <summary>What the register counts for a line of a form.</summary>
/// <param name="N">the count in the register, even if it is incomplete</param>
/// <param name="Of">for an average: the number of values</param>
/// <param name="IsKnown">false: the register began too late to know</param>
public readonly record struct CountedFigure(long N, long? Of, bool IsKnown)
{
    public FigureNumber Number => IsKnown ? new(N, Of) : FigureNumber.Unknown;
}

/// <summary>Adds up what the lines of a unit's forms count, by the ids of their figures.</summary>
internal sealed class FormTally
{
    private readonly Dictionary<string, CountedFigure> figures = new(StringComparer.Ordinal);

    /// <summary>Sets a line that appears even when it is zero.</summary>
    public void Set(string figure, long count, bool isKnown, long? of = null) =>
        figures[figure] = new(count, of, isKnown);

    /// <summary>Adds to a line that appears only when it counts somebody.</summary>
    public void Add(string figure, bool isKnown, long count = 1) =>
        figures[figure] = new(figures.GetValueOrDefault(figure).N + count, null, isKnown);

    public IReadOnlyDictionary<string, CountedFigure> ToFigures() => figures;
}

/// <summary>The register's data about a unit and all organisations below it, for a period.</summary>
/// <param name="On">the day on which states are counted: the period's last day, or today while the period runs</param>
/// <param name="Grades">the grades that a rating may have</param>
internal sealed record UnitFacts(
    OrganisationId Unit,
    FigurePeriod Period,
    DateOnly On,
    FormBands Bands,
    ImmutableArray<string> Grades
)
{
    /// <summary>Everybody who is counted there on the day.</summary>
    public required IReadOnlyList<CountedMember> Members { get; init; }

    /// <summary>The number of members at the start of the period.</summary>
    public required long Opening { get; init; }

    /// <summary>The first day for which the register has the unit's members; null if it has none.</summary>
    public required DateOnly? Begins { get; init; }
    public required UnitMoves Moves { get; init; }

    /// <summary>The unit and the organisations below it on the day, each with its type and its kind of place.</summary>
    public required IReadOnlyList<(Organisation Organisation, string Type, string Kind)> Organisations { get; init; }

    /// <summary>The number of grassroots organisations that admitted members, by the member's cell on the day of admission.</summary>
    public required int GrassrootsAdmitting { get; init; }

    /// <summary>Ratings, awards, badges and cards of the period, by figure.</summary>
    public required IReadOnlyDictionary<string, long> Noted { get; init; }

    /// <summary>Data about the admitted members, from their admission cases.</summary>
    public required IReadOnlyDictionary<PersonId, AdmittedPerson> Admissions { get; init; }

    /// <summary>Whether the number of members on the last day is known.</summary>
    public bool IsKnown => Begins <= On;

    /// <summary>Whether the number of members at the start of the period is known.</summary>
    public bool IsOpeningKnown => Begins <= Period.First;

    /// <summary>
    /// Checks whether a count of events is known. If the register covers only part of the period, a positive count is known and zero is
    /// not.
    /// </summary>
    public bool IsCountKnown(long count) => FigureNumber.FromEvents(count, new(Period.First, On), Begins).IsKnown;
}

/// <summary>What the form of an admission asked about somebody. Null: it did not ask.</summary>
public sealed record AdmittedPerson(bool? YouthUnion, string? Education, string? Religion);
