using AngleSharp.Html.Dom;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>A table in a paper. Its header repeats on every page. Only a row with a long text may break across pages.</summary>
internal sealed class WordTable
{
    /// <summary>Word cannot open a table with more columns.</summary>
    private const int MostColumns = 63;

    /// <summary>A table with this many columns or more uses a smaller font, as on the printed page.</summary>
    private const int Many = 7;

    /// <summary>A cell with so many letters may be taller than a page. Word would cut it off if its row had to stay whole.</summary>
    private const int LongText = 500;

    /// <summary>The colour of a cell by its class: a box that nobody may tick, and the signals of a heat table.</summary>
    private static readonly Dictionary<string, string> Fills = new()
    {
        ["shut"] = "D9D9D9",
        ["is-poor"] = "E6B3B5",
        ["is-watch"] = "FFE9B0",
        ["is-fine"] = "E8F2EC",
    };

    /// <param name="Down">how many rows the cell spans, including its own</param>
    private readonly record struct Placed(IHtmlTableCellElement Cell, int Column, int Across, int Down);

    private readonly WordBlocks blocks;
    private readonly int[] widths;

    private WordTable(IHtmlTableElement table, WordBlocks blocks)
    {
        this.blocks = blocks;
        var measured = new ColumnWidths(MostColumns);
        foreach (var row in Rows(table))
        foreach (var (cell, column, across, _) in row.Cells)
            measured.Take(column, across, cell.TextContent);
        widths = measured.Within(blocks.Across, SheetLayout.Padding);
    }

    public static Block Of(IHtmlTableElement table, WordBlocks blocks)
    {
        var read = new WordTable(table, blocks);
        return new(WordBlocks.Table(WordStyles.Values, read.widths), read.Written(table));
    }

    private IEnumerable<W.TableRow> Written(IHtmlTableElement table)
    {
        var reaching = new Dictionary<int, (int Across, int Rows)>();
        foreach (var (isHead, cells) in Rows(table))
        {
            var about = new W.TableRowProperties();
            if (cells.All(cell => cell.Cell.TextContent.Length < LongText))
                about.Append(new W.CantSplit());
            if (isHead)
                about.Append(new W.TableHeader());
            var row = new W.TableRow(about);
            var placed = cells.ToDictionary(cell => cell.Column);
            for (var column = 0; column < widths.Length; )
            {
                var across = 1;
                if (placed.TryGetValue(column, out var cell))
                {
                    across = Math.Min(cell.Across, widths.Length - column);
                    row.Append(
                        Cell(
                            cell.Cell,
                            column,
                            across,
                            isHead,
                            cell.Down > 1 ? new W.VerticalMerge { Val = W.MergedCellValues.Restart } : null
                        )
                    );
                    if (cell.Down > 1)
                        reaching[column] = (across, cell.Down - 1);
                }
                else if (reaching.TryGetValue(column, out var above))
                {
                    across = above.Across;
                    row.Append(Cell(null, column, across, isHead, new W.VerticalMerge()));
                    if (above.Rows == 1)
                        reaching.Remove(column);
                    else
                        reaching[column] = (above.Across, above.Rows - 1);
                }
                else
                    row.Append(Cell(null, column, 1, isHead, null));
                column += across;
            }
            // a shaded row across the table is a heading
            if (cells is [{ Across: > 1 } only] && only.Cell.ClassList.Contains("shut"))
                Block.KeepWithNext(row);
            yield return row;
        }
    }

    private W.TableCell Cell(IHtmlTableCellElement? cell, int column, int across, bool isHead, W.VerticalMerge? merge)
    {
        var small = widths.Length >= Many;
        var fill = cell?.ClassList.Select(Fills.GetValueOrDefault).OfType<string>().FirstOrDefault();
        return blocks.Cell(
            cell,
            widths.AsSpan(column, across).ToArray().Sum(),
            isHead
                ? small
                    ? WordStyles.SmallCellHead
                    : WordStyles.CellHead
                : small
                    ? WordStyles.SmallCell
                    : WordStyles.Cell,
            new W.TableCellProperties
            {
                GridSpan = across > 1 ? new W.GridSpan { Val = across } : null,
                VerticalMerge = merge,
                Shading = fill is null ? null : new W.Shading { Val = W.ShadingPatternValues.Clear, Fill = fill },
            }
        );
    }

    /// <summary>Assigns each cell its column. Cells that span down from the rows above occupy their columns.</summary>
    private static IEnumerable<(bool IsHead, IReadOnlyList<Placed> Cells)> Rows(IHtmlTableElement table)
    {
        var taken = new int[MostColumns];
        var isHead = true;
        foreach (
            var row in table
                .Children.SelectMany(part => part is IHtmlTableRowElement ? Enumerable.Repeat(part, 1) : part.Children)
                .OfType<IHtmlTableRowElement>()
        )
        {
            var cells = new List<Placed>();
            var column = 0;
            foreach (var cell in row.Children.OfType<IHtmlTableCellElement>())
            {
                while (column < MostColumns && taken[column] > 0)
                    column++;
                if (column == MostColumns)
                    break;
                var across = Math.Clamp(cell.ColumnSpan, 1, MostColumns - column);
                var down = Math.Max(cell.RowSpan, 1);
                cells.Add(new(cell, column, across, down));
                for (; across > 0; across--)
                    taken[column++] = down;
            }
            for (var at = 0; at < MostColumns; at++)
                taken[at] = Math.Max(taken[at] - 1, 0);
            // leading rows of headings are the head, also where a template has no <thead>
            isHead &=
                row.ParentElement is { LocalName: "thead" }
                || cells.TrueForAll(placed => placed.Cell.LocalName == "th");
            if (cells.Count > 0)
                yield return (isHead, cells);
        }
    }
}
