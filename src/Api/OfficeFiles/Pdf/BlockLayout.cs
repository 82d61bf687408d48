using Procedures.Api.OfficeFiles.Word;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>Turns the paragraphs and tables of a Word file into strips.</summary>
/// <param name="pageHeight">the room between the margins</param>
internal sealed class BlockLayout(ParagraphLayout paragraphs, double pageHeight)
{
    /// <param name="Continues">this cell is merged with the cell above it</param>
    private sealed record Cell(int Left, int Width, List<Strip> Lines, string? Fill, bool Continues);

    private sealed record Row(List<Cell> Cells, bool IsHead, bool StaysWithNext);

    /// <summary>A taller row may be split across pages. A taller table header is not repeated.</summary>
    private double MaxRowHeight => pageHeight / 2;

    public IEnumerable<Strip> LayOut(Block block, double width) =>
        block.Element switch
        {
            W.Paragraph paragraph => paragraphs.LayOut(paragraph, width),
            W.Table table => LayOutTable(table, block.Rows ?? table.Elements<W.TableRow>()),
            _ => [],
        };

    private IEnumerable<Strip> LayOutTable(W.Table table, IEnumerable<W.TableRow> tableRows)
    {
        var hasBorders = table.GetFirstChild<W.TableProperties>()!.TableStyle!.Val == WordStyles.BorderedTable;
        var rows = tableRows
            .Select(row => ReadRow(row, hasBorders ? PaperLayout.Padding : 0))
            .SelectMany(SplitIfTall)
            .ToList();
        var head = new List<Strip>();
        foreach (var (at, row) in rows.Index())
        {
            var strip = hasBorders ? WithBorders(row, rows.ElementAtOrDefault(at + 1)) : SideBySide(row);
            if (row.IsHead)
                head.Add(strip);
            var repeatsHead = !row.IsHead && head.Sum(line => line.Height) < MaxRowHeight;
            yield return strip with
            {
                StaysWithNext = row.IsHead || row.StaysWithNext,
                Head = repeatsHead ? head : [],
            };
        }
    }

    private Row ReadRow(W.TableRow row, int padding)
    {
        var cells = new List<Cell>();
        var left = 0;
        foreach (var cell in row.Elements<W.TableCell>())
        {
            var properties = cell.TableCellProperties!;
            var width = int.Parse(properties.TableCellWidth!.Width!.Value!, CultureInfo.InvariantCulture);
            var lines = cell.ChildElements.SelectMany(child => LayOut(new Block(child), width - 2 * padding));
            cells.Add(
                new(
                    left,
                    width,
                    [.. lines],
                    Fill: properties.Shading?.Fill,
                    Continues: properties.VerticalMerge is { Val: null }
                )
            );
            left += width;
        }
        return new(
            cells,
            IsHead: row.TableRowProperties!.Elements<W.TableHeader>().Any(),
            StaysWithNext: row.Descendants<W.KeepNext>().Any()
        );
    }

    /// <summary>Cuts a tall row into rows of one line.</summary>
    private IEnumerable<Row> SplitIfTall(Row row)
    {
        if (row.Cells.TrueForAll(cell => cell.Lines.Sum(line => line.Before + line.Height + line.After) < MaxRowHeight))
            return [row];
        var count = row.Cells.Max(cell => cell.Lines.Count);
        return Enumerable
            .Range(0, count)
            .Select(at =>
                row with
                {
                    Cells = [.. row.Cells.Select(cell => LineOf(cell, at))],
                    StaysWithNext = row.StaysWithNext && at == count - 1,
                }
            );

        static Cell LineOf(Cell cell, int at) =>
            cell with
            {
                Lines = [.. cell.Lines.Skip(at).Take(1)],
                Continues = cell.Continues || at > 0,
            };
    }

    private static Strip SideBySide(Row row)
    {
        var marks = new List<Mark>();
        var height = 0.0;
        foreach (var cell in row.Cells)
        {
            var content = Strip.Stack(cell.Lines);
            marks.AddRange(content.Marks.Select(mark => mark.Moved(cell.Left, 0)));
            height = Math.Max(height, content.Height);
        }
        return new(height, marks);
    }

    private static Strip WithBorders(Row row, Row? below)
    {
        var content = SideBySide(row);
        var height = content.Height + 2 * PaperLayout.VerticalPadding + LineMark.Thickness;
        List<Mark> marks =
        [
            .. row
                .Cells.Where(cell => cell.Fill is not null)
                .Select(cell => new ShadeMark(cell.Left, 0, cell.Width, height, cell.Fill!)),
        ];
        marks.Add(new LineMark(0, 0, Height: height));
        foreach (var cell in row.Cells)
        {
            marks.Add(new LineMark(cell.Left + cell.Width, 0, Height: height));
            if (!cell.Continues)
                marks.Add(new LineMark(cell.Left, 0, cell.Width));
            if (below?.Cells.Find(other => other.Left == cell.Left) is not { Continues: true })
                marks.Add(new LineMark(cell.Left, height, cell.Width));
        }
        marks.AddRange(content.Marks.Select(mark => mark.Moved(PaperLayout.Padding, PaperLayout.VerticalPadding)));
        return new(height, marks);
    }
}
