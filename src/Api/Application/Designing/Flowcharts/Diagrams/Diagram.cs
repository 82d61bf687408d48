using Procedures.Definitions;

namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>The picture of a procedure, in pixels. See docs/developers/decisions/diagrams-are-laid-out-automatically.md.</summary>
public sealed record Diagram(
    int Width,
    int Height,
    IReadOnlyList<DiagramBand> Bands,
    IReadOnlyList<DiagramCard> Cards,
    IReadOnlyList<DiagramChip> Chips,
    IReadOnlyList<DiagramArrow> Arrows
)
{
    public const int LineHeight = 14;

    /// <summary>A page of A4 takes two or three slices.</summary>
    private const int SliceHeight = 300;

    /// <summary>Cuts the picture above rows and bands, where a printed page may end.</summary>
    public IEnumerable<Bounds> Slices()
    {
        var top = 0;
        foreach (var cut in Bands.SelectMany(CutsOf))
        {
            if (cut - top < SliceHeight)
                continue;
            yield return new(0, top, Width, cut - top);
            top = cut;
        }
        yield return new(0, top, Width, Height - top);
    }

    /// <summary>The first row stays with the title of its band.</summary>
    private IEnumerable<int> CutsOf(DiagramBand band)
    {
        var rowTops = Cards.Select(card => card.Box.Y).Distinct().Where(y => y > band.Box.Y && y < band.Box.Bottom);
        return rowTops.Skip(1).Select(y => y - DiagramLayout.RowGap).Prepend(band.Box.Y);
    }
}

public readonly record struct Bounds(int X, int Y, int Width, int Height)
{
    public int Right => X + Width;
    public int Bottom => Y + Height;
}

public sealed record DiagramBand(IReadOnlyList<string> TitleLines, Bounds Box);

public sealed record DiagramArrow(Line Line, IReadOnlyList<Spot> Points, bool IsException, bool IsTaken);

public sealed record DiagramCard(string Id, string Number, FlowchartNote Note, Bounds Box)
{
    public const int MinHeight = 44;
    public const int Padding = 8;

    /// <summary>The first line of the name begins after the icon.</summary>
    public const int IconIndent = 16;

    /// <summary>Null if the step only controls the flow, so that nobody acts in it.</summary>
    public required string? Actor { get; init; }
    public required bool IsEnd { get; init; }

    /// <summary>The name of its kind's icon.</summary>
    public required string Icon { get; init; }

    /// <summary>The corners of a branch, a fork or a join, as SVG writes them. Null: the card is a rectangle.</summary>
    public string? Outline { get; init; }

    public required IReadOnlyList<string> NameLines { get; init; }
    public required IReadOnlyList<string> CaptionLines { get; init; }
    public required IReadOnlyList<string> NoteLines { get; init; }

    /// <summary>A card without an actor has its name in the middle.</summary>
    public int IconLeft =>
        Actor is null
            ? (Box.Width - IconIndent - TextMetrics.Name.WidthOf(NameLines is [var first, ..] ? first : "")) / 2
            : Padding;

    public int TextHeight => (NameLines.Count + CaptionLines.Count + NoteLines.Count) * Diagram.LineHeight;
}

/// <summary>A small label under a card, or on the arrow to a side path.</summary>
/// <param name="Target">the step that a click shows</param>
public sealed record DiagramChip(string Text, string Target)
{
    public const int Padding = 6;

    /// <summary>What is unfolded after a click, if that changes.</summary>
    public Unfolding? Unfolding { get; init; }

    /// <summary>The arrow on which it lies.</summary>
    public Line? Arrow { get; init; }
    public bool IsTaken { get; init; }
    public IReadOnlyList<string> Lines { get; init; } = [];
    public Bounds Box { get; init; }
}
