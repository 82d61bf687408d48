using Procedures.Definitions;

namespace Procedures.Api.Application.Flowcharts.Diagrams;

/// <summary>Finds the corners of arrows. They run only between columns and between rows, so none passes behind a card.</summary>
internal sealed class ArrowRoutes(StepGrid grid, Func<int, int> leftOf, Func<GridRow, int> topOf)
{
    /// <summary>The gap between two columns.</summary>
    public const int Gutter = 20;

    /// <summary>Arrows leave and arrive this far below the top of a card.</summary>
    public const int Anchor = DiagramCard.LeastHeight / 2;

    /// <summary>An arrow that runs back to the left does so this far above a row.</summary>
    public const int Channel = 10;

    /// <summary>The number of parallel tracks in a gutter, so that arrows of different depths do not overlap.</summary>
    private const int Lanes = 3;
    private const int LaneWidth = 4;

    public Spot[] Of(GridLink link) =>
        link.Kind switch
        {
            LinkKind.Next => [SideOf(link.From), EntryOf(link.To)],
            LinkKind.Wrap => Wrap(link),
            LinkKind.Branch => Branch(link),
            LinkKind.Rejoin => Rejoin(link),
        };

    /// <summary>Routes any line, also one that the picture shows as a chip.</summary>
    public Spot[] Of(Line line)
    {
        var link = grid.Links.FirstOrDefault(candidate => candidate.Line == line);
        return Of(link ?? new GridLink(LinkKind.Wrap, line, grid.Cells[line.From], grid.Cells[line.To]));
    }

    private Spot[] Wrap(GridLink link)
    {
        var (_, _, source, target) = link;
        var passed = grid.Rows.SkipWhile(row => row != source.Row).TakeWhile(row => row != target.Row);
        var endsRow = source == source.Row.Cells[^1];
        var lastColumn = endsRow ? passed.Append(source.Row).Max(row => row.Cells[^1].Column) : source.Column;
        return Through(link, SideOf(source), LaneAfter(lastColumn, target.Row), LaneBefore(target.Column, target.Row));
    }

    private Spot[] Branch(GridLink link)
    {
        var (_, _, source, target) = link;
        var foot = new Spot(leftOf(source.Column), topOf(source.Row) + DiagramCard.LeastHeight - Channel);
        var down = LaneBefore(source.Column, source.Row);
        // an arrow that comes from the right turns in the free cell, clear of the arrows in the gutter
        return Through(link, foot, down, link.Channel is null ? down : leftOf(target.Column - 1));
    }

    private Spot[] Rejoin(GridLink link)
    {
        var (_, _, source, target) = link;
        // it rises in the innermost lane, clear of the arrows that go down
        var up = leftOf(target.Column) - Gutter + LaneWidth * Lanes;
        return Through(link, SideOf(source), LaneAfter(source.Column, source.Row), up);
    }

    private Spot[] Through(GridLink link, Spot start, int firstLane, int lastLane)
    {
        var end = EntryOf(link.To);
        if (link.Channel is not { } row)
            return [start, new(lastLane, start.Y), new(lastLane, end.Y), end];
        var y = topOf(row) - Channel;
        return [start, new(firstLane, start.Y), new(firstLane, y), new(lastLane, y), new(lastLane, end.Y), end];
    }

    private Spot SideOf(GridCell cell) => new(leftOf(cell.Column + 1) - Gutter, topOf(cell.Row) + Anchor);

    private Spot EntryOf(GridCell cell) => new(leftOf(cell.Column), topOf(cell.Row) + Anchor);

    private int LaneBefore(int column, GridRow row) => leftOf(column) - Gutter + LaneWidth * (1 + row.Depth % Lanes);

    private int LaneAfter(int column, GridRow row) => leftOf(column + 1) - LaneWidth * (2 + row.Depth % Lanes);
}
