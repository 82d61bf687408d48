using Procedures.Definitions;

namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>
/// Finds the corners of arrows. They run only between columns and between rows, so none passes behind a card, and each has a track of its
/// own there. The designer does the same in <c>diagram/routes.ts</c>.
/// </summary>
internal sealed class ArrowRoutes
{
    /// <summary>The minimum gap between two columns.</summary>
    public const int MinGutter = 21;

    /// <summary>Arrows leave and arrive this far below the top of a card.</summary>
    public const int Anchor = DiagramCard.MinHeight / 2;

    /// <summary>An arrow that runs back to the left does so at least this far above a row.</summary>
    public const int Channel = 10;

    /// <summary>An arrowhead is 7 pixels long. The first track of a gutter stays clear of it.</summary>
    private const int HeadRoom = 12;

    private const int TrackWidth = 5;
    private const int TracksInMinGutter = 2;

    private readonly StepGrid grid;
    private readonly List<GridRow> rows;
    private readonly Func<int, int> leftOf;
    private readonly Func<GridRow, int> topOf;
    private readonly Dictionary<ArrowPiece, int> lanes;
    private readonly Dictionary<ArrowPiece, int> levels;

    public ArrowRoutes(StepGrid grid, Func<int, int> leftOf, Func<GridRow, int> topOf)
    {
        this.grid = grid;
        this.leftOf = leftOf;
        this.topOf = topOf;
        rows = [.. grid.Rows];
        Course[] courses = [.. grid.Links.Select(CourseOf).OfType<Course>()];
        lanes = Tracks.Assign(courses.SelectMany(course => new[] { course.First, course.Last }).OfType<ArrowPiece>());
        levels = Tracks.Assign(courses.Select(course => course.Channel).OfType<ArrowPiece>());
        Gutter = MinGutter + TrackWidth * Math.Max(0, lanes.Values.DefaultIfEmpty().Max() + 1 - TracksInMinGutter);
    }

    /// <summary>The gap between two columns that all tracks need.</summary>
    public int Gutter { get; }

    /// <summary>The room that the channel above a row needs; 0 if no arrow runs there.</summary>
    public int RoomAbove(GridRow row)
    {
        var index = rows.IndexOf(row);
        var used = levels.Where(level => level.Key.Corridor == index);
        return used.Select(level => Channel / 2 + TrackWidth * level.Value).DefaultIfEmpty().Max();
    }

    public Spot[] Route(GridLink link)
    {
        var (kind, _, source, target) = link;
        var start =
            kind == LinkKind.Branch
                ? new Spot(leftOf(source.Column), topOf(source.Row) + DiagramCard.MinHeight - Channel)
                : new Spot(leftOf(source.Column + 1) - Gutter, topOf(source.Row) + Anchor);
        var end = new Spot(leftOf(target.Column), topOf(target.Row) + Anchor);
        if (CourseOf(link) is not var (first, channel, last))
            return [start, end];
        var x = XOf(first);
        if (channel is null)
            return [start, new(x, start.Y), new(x, end.Y), end];
        var y = topOf(rows[channel.Corridor]) - Channel - TrackWidth * levels.GetValueOrDefault(channel);
        var lastX = last is null ? leftOf(target.Column - 1) : XOf(last);
        return [start, new(x, start.Y), new(x, y), new(lastX, y), new(lastX, end.Y), end];
    }

    /// <summary>Routes any line, also one that the picture shows as a chip.</summary>
    public Spot[] Route(Line line)
    {
        var link = grid.Links.FirstOrDefault(candidate => candidate.Line == line);
        return Route(link ?? new GridLink(LinkKind.Wrap, line, grid.Cells[line.From], grid.Cells[line.To]));
    }

    private static int LastColumnOf(IEnumerable<GridRow> passed) => passed.Max(row => row.Cells[^1].Column);

    private int XOf(ArrowPiece piece) =>
        leftOf(piece.Corridor) - HeadRoom - TrackWidth * lanes.GetValueOrDefault(piece);

    /// <returns>null for an arrow to the neighbour</returns>
    private Course? CourseOf(GridLink link)
    {
        var (kind, _, source, target) = link;
        var from = rows.IndexOf(source.Row);
        var to = rows.IndexOf(target.Row);
        var key = kind == LinkKind.Branch ? $"from {source.Step.Id}" : $"to {target.Step.Id}";
        var leadsRight = target.Column > source.Column;
        return kind switch
        {
            LinkKind.Next => null,
            LinkKind.Wrap => Wrap(),
            LinkKind.Branch => leadsRight ? Direct(source.Column) : Through(source.Column, to) with { Last = null },
            LinkKind.Rejoin => Rejoin(),
        };

        Course Wrap()
        {
            var endsRow = source == source.Row.Cells[^1];
            return Through((endsRow ? LastColumnOf(rows[from..Math.Max(to, from + 1)]) : source.Column) + 1, to);
        }

        Course Rejoin()
        {
            var between = rows[(to + 1)..from];
            // it goes round the cards in between, instead of passing just in front of their arrowheads
            if (between.SelectMany(row => row.Cells).Any(cell => cell.Column == target.Column))
                return Through(LastColumnOf(between.Append(source.Row)) + 1, to + 1);
            return leadsRight ? Direct(target.Column) : Through(source.Column + 1, from);
        }

        Course Direct(int gutter) => new(new(gutter, At(from), At(to), key), Channel: null, Last: null);

        Course Through(int gutter, int row) =>
            new(
                new(gutter, At(from), Above(row), key),
                new(row, gutter, kind == LinkKind.Branch ? target.Column - 1 : target.Column, key),
                new(target.Column, Above(row), At(to), key)
            );

        // heights in the grid: the channel above a row, and then the row itself
        static int Above(int row) => 2 * row;

        static int At(int row) => 2 * row + 1;
    }

    /// <summary>The course of an arrow through the grid. A gutter has the number of the column to its right.</summary>
    /// <param name="First">from the card to the channel, or straight to the row of the target</param>
    /// <param name="Last">from the channel to the target; an arrow to a side path turns in the free cell instead</param>
    private sealed record Course(ArrowPiece First, ArrowPiece? Channel, ArrowPiece? Last);
}
