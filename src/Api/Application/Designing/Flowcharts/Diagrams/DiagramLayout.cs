namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>Positions the bands, cards and chips of a flowchart, from top to bottom.</summary>
internal sealed class DiagramLayout
{
    public const int RowGap = 12;
    private const int LeftMargin = ArrowRoutes.MinGutter + 3;
    private const int MinColumnWidth = 150;
    private const int BandPadding = 6;
    private const int BandGap = 4;
    private const int ChipGap = 2;

    /// <summary>A chip is a link, so a finger must be able to hit it.</summary>
    private const int MinChipHeight = 25;

    /// <summary>A label with more lines would be higher than its row.</summary>
    private const int MaxLabelLines = 3;

    private readonly Flowchart chart;
    private readonly int width;
    private readonly int columnWidth;
    private readonly StepGrid grid;
    private readonly StepChips stepChips;
    private readonly Dictionary<GridRow, int> tops = [];
    private readonly List<DiagramBand> bands = [];
    private readonly List<DiagramCard> cards = [];
    private readonly List<DiagramChip> chips = [];

    public DiagramLayout(Flowchart chart, int width, Unfolding unfolding)
    {
        this.chart = chart;
        this.width = width;
        var columns = (width - LeftMargin) / MinColumnWidth;
        columnWidth = (width - LeftMargin) / columns;
        grid = new(chart.Tree, columns, id => chart.IsUnfolded(id, unfolding));
        stepChips = new(chart, grid, unfolding);
        Routes = new(grid, LeftOf, row => tops[row]);

        var y = 0;
        foreach (var rows in grid.Rows.GroupBy(row => row.Band))
            y = PlaceBand(rows, y) + BandGap;
        chips.AddRange(grid.Links.Where(link => link.Kind == LinkKind.Branch).Select(LabelOn));
        Diagram = new(width, y, bands, cards, chips, [.. grid.Links.Select(ArrowOf)]);
    }

    public Diagram Diagram { get; }
    public ArrowRoutes Routes { get; }

    private int CardWidth => columnWidth - Routes.Gutter;

    private int LeftOf(int column) => LeftMargin + column * columnWidth;

    /// <returns>the lower edge of the band</returns>
    private int PlaceBand(IGrouping<int, GridRow> rows, int top)
    {
        var phase = chart.Definition.Layout.Phases.ElementAtOrDefault(rows.Key);
        var isNamed = chart.Definition.Layout.HasPhases || rows.Key > 0;
        var title = phase is not null && isNamed ? chart.Context.Say(phase.Title) : "";
        // the arrow from the band above comes down to the right of its last card
        var limits = grid
            .Links.Where(link => link.To.Row == rows.First() && link.From.Row.Band < rows.Key)
            .Select(link => LeftOf(link.From.Column + 1));
        var titleLines = TextMetrics.Name.Wrap(title, limits.Append(width).Min() - LeftMargin);
        var y = top + BandPadding + titleLines.Count * Diagram.LineHeight;
        foreach (var row in rows)
        {
            tops[row] = y + RowGap + Routes.RoomAbove(row);
            foreach (var cell in row.Cells)
                y = Math.Max(y, PlaceCell(cell));
        }
        y += BandPadding;
        bands.Add(new(titleLines, new(0, top, width, y - top)));
        return y;
    }

    /// <returns>the lower edge of the card or of its last chip</returns>
    private int PlaceCell(GridCell cell)
    {
        var place = new Bounds(LeftOf(cell.Column), tops[cell.Row], CardWidth, DiagramCard.MinHeight);
        var card = StepCards.Build(chart.Definition, cell.Step, chart.Notes[cell.Step.Id], place, chart.Context);
        cards.Add(card);
        var y = card.Box.Bottom;
        foreach (var chip in stepChips.ChipsUnder(cell))
        {
            var lines = TextMetrics.Small.Wrap(chip.Text, CardWidth - 2 * DiagramChip.Padding);
            var box = ChipAround(lines) with { X = place.X, Y = y + ChipGap };
            chips.Add(chip with { Lines = lines, Box = box });
            y = box.Bottom;
        }
        return y;
    }

    /// <summary>The name of the outcome is shown on its arrow, just before the side path.</summary>
    private DiagramChip LabelOn(GridLink link)
    {
        var chip = stepChips.ChipOn(link);
        var room = CardWidth - ArrowRoutes.Channel - 2 * DiagramChip.Padding;
        var lines = TextMetrics.Small.Wrap(chip.Text, room, MaxLabelLines);
        var size = ChipAround(lines);
        var x = LeftOf(link.To.Column) - Routes.Gutter - size.Width;
        var y = tops[link.To.Row] + ArrowRoutes.Anchor - size.Height / 2;
        return chip with { Lines = lines, Box = size with { X = x, Y = y } };
    }

    private static Bounds ChipAround(List<string> lines)
    {
        var textWidth = lines.Select(TextMetrics.Small.WidthOf).DefaultIfEmpty().Max();
        var height = Math.Max(MinChipHeight, lines.Count * Diagram.LineHeight + ChipGap);
        return new(0, 0, textWidth + 2 * DiagramChip.Padding, height);
    }

    private DiagramArrow ArrowOf(GridLink link)
    {
        var isException = link.From.Step.IsException || link.To.Step.IsException;
        return new(link.Line, Routes.Route(link), isException, chart.Taken.Contains(link.Line));
    }
}
