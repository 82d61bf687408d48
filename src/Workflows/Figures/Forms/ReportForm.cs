using System.Collections.Immutable;

namespace Procedures.Figures.Forms;

/// <summary>A line of a form.</summary>
/// <param name="Figure">the id of its figure; null: it stands over the lines below it</param>
/// <param name="Level">how far it is indented</param>
public sealed record FormRow(string? Figure, Text Name, int Level = 0)
{
    /// <summary>It adds up these; what nobody knows adds nothing.</summary>
    public ImmutableArray<string> Sum { get; init; } = [];

    /// <summary>The average of what it counts.</summary>
    public bool IsMean { get; init; }

    /// <summary>It stands there only where there is somebody in it, so nobody is none.</summary>
    public bool IsRare { get; init; }

    /// <summary>"A", "1"</summary>
    public string Mark { get; init; } = "";

    /// <summary>Its number among the figures of a unit.</summary>
    public FigureNumber In(IReadOnlyDictionary<string, FigureNumber> figures)
    {
        if (Sum.IsEmpty)
            return Figure is not { } figure ? FigureNumber.Unknown
                : figures.TryGetValue(figure, out var found) ? found
                : new(IsRare && figures.GetValueOrDefault(Figures.Figure.Members).IsKnown ? 0 : null);
        FigureNumber[] known = [.. Sum.Select(part => figures.GetValueOrDefault(part)).Where(part => part.IsKnown)];
        return known.Length == 0 ? FigureNumber.Unknown : new(known.Sum(part => part.N));
    }
}

/// <summary>What the lines of a form depend on.</summary>
/// <param name="Grades">of a year's ratings, the best first</param>
/// <param name="Shown">the figures of all columns: some lines stand there only with somebody in them</param>
public sealed record FormLook(
    FormBands Bands,
    ImmutableArray<(string Id, Text Name)> Grades,
    IReadOnlySet<string> Shown
)
{
    /// <summary>The ends of the ids of shown figures that begin so.</summary>
    internal IEnumerable<string> EndsOf(string beginning) =>
        Shown
            .Where(id => id.StartsWith(beginning, StringComparison.Ordinal))
            .Select(id => id[beginning.Length..])
            .Where(end => !end.Contains('.', StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
}

/// <summary>One of the forms that the level above asks for. A new one is added to <see cref="All"/> and nowhere else.</summary>
public abstract record ReportForm(int Number, Text Name)
{
    public static readonly ImmutableArray<ReportForm> All =
    [
        new MovementForm(),
        new AdmissionForm(),
        new MembershipForm(),
        new EthnicityForm(),
        new KindForm(),
        new RatingForm(),
        new ServiceForm(),
    ];

    /// <summary>"Biểu số 1-BTCTW"</summary>
    public string Code => $"Biểu số {Number}-BTCTW";

    public abstract IEnumerable<FormRow> Rows(FormLook look);

    /// <summary>What the line of a figure is called; null: no form has it.</summary>
    public static Text? NameOf(string figure) =>
        All.SelectMany(form => form.Rows(new(new([], []), [], new HashSet<string> { figure })))
            .FirstOrDefault(row => row.Figure == figure)
            ?.Name;

    internal abstract void Count(UnitFacts unit, FormTally tally);
}
