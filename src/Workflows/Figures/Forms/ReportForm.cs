namespace Procedures.Figures.Forms;

/// <summary>A line of a form.</summary>
/// <param name="Figure">the id of its figure; null: the line is a heading</param>
/// <param name="Level">how far it is indented</param>
public sealed record FormRow(string? Figure, Text Name, int Level = 0)
{
    /// <summary>The figures that this line adds up. Unknown figures add nothing.</summary>
    public ImmutableArray<string> Sum { get; init; } = [];

    /// <summary>True if the line shows an average.</summary>
    public bool IsMean { get; init; }

    /// <summary>True if the line appears only when it counts somebody. A missing figure then means zero.</summary>
    public bool IsRare { get; init; }

    /// <summary>The letter or number that is printed before the line.</summary>
    public string Mark { get; init; } = "";

    /// <summary>Returns the line's number from the figures of a unit.</summary>
    public FigureNumber GetNumber(IReadOnlyDictionary<string, FigureNumber> figures)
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
/// <param name="Grades">the grades of a year's ratings, best first</param>
/// <param name="Shown">the figures of all columns; some lines appear only when they count somebody</param>
public sealed record ReportFormContext(
    FormBands Bands,
    ImmutableArray<(string Id, Text Name)> Grades,
    IReadOnlySet<string> Shown
)
{
    /// <summary>Returns the suffixes of the shown figure ids that have this prefix.</summary>
    internal IEnumerable<string> SuffixesOf(string prefix) =>
        Shown
            .Where(id => id.StartsWith(prefix, StringComparison.Ordinal))
            .Select(id => id[prefix.Length..])
            .Where(suffix => !suffix.Contains('.', StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
}

/// <summary>One of the forms that the level above asks for. List a new one in <see cref="All"/>.</summary>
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

    /// <summary>The form's official code, in Vietnamese.</summary>
    public string Code => $"Biểu số {Number}-BTCTW";

    public abstract IEnumerable<FormRow> Rows(ReportFormContext context);

    /// <summary>What the line of a figure is called; null: no form has it.</summary>
    public static Text? NameOf(string figure) =>
        All.SelectMany(form => form.Rows(new(new([], []), [], new HashSet<string> { figure })))
            .FirstOrDefault(row => row.Figure == figure)
            ?.Name;

    internal abstract void Count(UnitFacts unit, FormTally tally);
}
