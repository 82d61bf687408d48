using AngleSharp.Html.Dom;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>A table in a paper. Its header repeats on every page. Only a row with a long text may break across pages.</summary>
internal sealed class WordTable
{
    /// <summary>Word cannot open a table with more columns.</summary>
    private const int MaxColumns = 63;

    /// <summary>A table with this many columns or more uses a smaller font, as on the printed page.</summary>
    private const int ColumnsForSmallFont = 7;

    /// <summary>A cell with so many letters may be taller than a page. Word would cut it off if its row had to stay whole.</summary>
    private const int LongTextLength = 500;

    /// <summary>The colour of a cell by its class: a box that nobody may tick, and the signals of a heat table.</summary>
    private static readonly Dictionary<string, string> Fills = new()
    {
        ["shut"] = "D9D9D9",
        ["is-poor"] = "E6B3B5",
        ["is-watch"] = "FFE9B0",
        ["is-fine"] = "E8F2EC",
    };

    /// <param name="RowSpan">how many rows the cell spans, including its own</param>
    private readonly record struct PlacedCell(IHtmlTableCellElement Cell, int Column, int ColumnSpan, int RowSpan);

    private readonly WordBlocks blocks;
    private readonly int[] widths;

    private WordTable(IHtmlTableElement table, WordBlocks blocks)
    {
        this.blocks = blocks;
        var measured = new ColumnWidths(MaxColumns);
        foreach (var row in Rows(table))
        foreach (var (cell, column, columnSpan, _) in row.Cells)
            measured.Measure(column, columnSpan, cell.TextContent);
        widths = measured.FitTo(blocks.LineWidth, PaperLayout.Padding);
    }

    public static Block Build(IHtmlTableElement table, WordBlocks blocks)
    {
        var converter = new WordTable(table, blocks);
        return new(WordBlocks.Table(WordStyles.BorderedTable, converter.widths), converter.BuildRows(table));
    }

    private IEnumerable<W.TableRow> BuildRows(IHtmlTableElement table)
    {
        var rowSpans = new Dictionary<int, (int ColumnSpan, int Rows)>();
        foreach (var (isHead, cells) in Rows(table))
        {
            var properties = new W.TableRowProperties();
            if (cells.All(cell => cell.Cell.TextContent.Length < LongTextLength))
                properties.Append(new W.CantSplit());
            if (isHead)
                properties.Append(new W.TableHeader());
            var row = new W.TableRow(properties);
            var placed = cells.ToDictionary(cell => cell.Column);
            for (var column = 0; column < widths.Length; )
            {
                var columnSpan = 1;
                if (placed.TryGetValue(column, out var cell))
                {
                    columnSpan = Math.Min(cell.ColumnSpan, widths.Length - column);
                    var merge = cell.RowSpan > 1 ? new W.VerticalMerge { Val = W.MergedCellValues.Restart } : null;
                    row.Append(Cell(cell.Cell, column, columnSpan, isHead, merge));
                    if (cell.RowSpan > 1)
                        rowSpans[column] = (columnSpan, cell.RowSpan - 1);
                }
                else if (rowSpans.TryGetValue(column, out var above))
                {
                    columnSpan = above.ColumnSpan;
                    row.Append(Cell(null, column, columnSpan, isHead, new W.VerticalMerge()));
                    if (above.Rows == 1)
                        rowSpans.Remove(column);
                    else
                        rowSpans[column] = (above.ColumnSpan, above.Rows - 1);
                }
                else
                    row.Append(Cell(null, column, 1, isHead, null));
                column += columnSpan;
            }
            // a shaded row across the table is a heading
            if (cells is [{ ColumnSpan: > 1 } only] && only.Cell.ClassList.Contains("shut"))
                Block.KeepWithNext(row);
            yield return row;
        }
    }

    private W.TableCell Cell(
        IHtmlTableCellElement? cell,
        int column,
        int columnSpan,
        bool isHead,
        W.VerticalMerge? merge
    )
    {
        var usesSmallFont = widths.Length >= ColumnsForSmallFont;
        var fill = cell?.ClassList.Select(Fills.GetValueOrDefault).OfType<string>().FirstOrDefault();
        var headStyle = usesSmallFont ? WordStyles.SmallCellHead : WordStyles.CellHead;
        var bodyStyle = usesSmallFont ? WordStyles.SmallCell : WordStyles.Cell;
        return blocks.Cell(
            cell,
            widths.AsSpan(column, columnSpan).ToArray().Sum(),
            isHead ? headStyle : bodyStyle,
            new W.TableCellProperties
            {
                GridSpan = columnSpan > 1 ? new W.GridSpan { Val = columnSpan } : null,
                VerticalMerge = merge,
                Shading = fill is null ? null : new W.Shading { Val = W.ShadingPatternValues.Clear, Fill = fill },
            }
        );
    }

    /// <summary>Assigns each cell its column. Cells that span down from the rows above occupy their columns.</summary>
    private static IEnumerable<(bool IsHead, IReadOnlyList<PlacedCell> Cells)> Rows(IHtmlTableElement table)
    {
        var occupiedRows = new int[MaxColumns];
        var isHead = true;
        foreach (
            var row in table
                .Children.SelectMany(part => part is IHtmlTableRowElement ? Enumerable.Repeat(part, 1) : part.Children)
                .OfType<IHtmlTableRowElement>()
        )
        {
            var cells = new List<PlacedCell>();
            var column = 0;
            foreach (var cell in row.Children.OfType<IHtmlTableCellElement>())
            {
                while (column < MaxColumns && occupiedRows[column] > 0)
                    column++;
                if (column == MaxColumns)
                    break;
                var columnSpan = Math.Clamp(cell.ColumnSpan, 1, MaxColumns - column);
                var rowSpan = Math.Max(cell.RowSpan, 1);
                cells.Add(new(cell, column, columnSpan, rowSpan));
                for (; columnSpan > 0; columnSpan--)
                    occupiedRows[column++] = rowSpan;
            }
            for (var at = 0; at < MaxColumns; at++)
                occupiedRows[at] = Math.Max(occupiedRows[at] - 1, 0);
            // leading rows of headings are the head, also where a template has no <thead>
            isHead &=
                row.ParentElement is { LocalName: "thead" }
                || cells.TrueForAll(placed => placed.Cell.LocalName == "th");
            if (cells.Count > 0)
                yield return (isHead, cells);
        }
    }
}
