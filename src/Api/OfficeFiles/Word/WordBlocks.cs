using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>Converts the HTML of a printed paper. Each element of a template becomes a paragraph or a table with its own style.</summary>
/// <param name="lineWidth">the available line width</param>
internal sealed class WordBlocks(WordLists lists, int lineWidth)
{
    private const int LongTextLength = 1_000;

    private static readonly string[] BlockElements =
    [
        "header",
        "h1",
        "h2",
        "h3",
        "p",
        "div",
        "ul",
        "ol",
        "li",
        "table",
        "hr",
        "article",
        "section",
        "svg",
    ];

    public int LineWidth => lineWidth;

    /// <param name="style">the style of paragraphs that have none of their own</param>
    public List<Block> ReadChildren(INode parent, string style)
    {
        var blocks = new List<Block>();
        var inlineText = new WordLine();
        var format = new TextFormat { KeepsLines = parent is IElement around && around.ClassList.Contains("words") };
        foreach (var node in parent.ChildNodes)
        {
            if (node is not IElement element || !BlockElements.Contains(element.LocalName))
            {
                inlineText.Add(node, format);
                continue;
            }
            if (inlineText.ToParagraph(style) is { } before)
                blocks.Add(new(before));
            inlineText = new();
            if (element.ClassList.Contains("ends"))
                KeepEndWithNext(blocks);
            blocks.AddRange(Read(element, style));
        }
        if (inlineText.ToParagraph(style) is { } last)
            blocks.Add(new(last));
        return blocks;
    }

    /// <summary>Keeps the last text before a signature with it, so that a signature is never alone on a page.</summary>
    private static void KeepEndWithNext(List<Block> blocks)
    {
        var lastWords = blocks.FindLastIndex(block => block.Rows is not null || block.Element.InnerText.Length > 0);
        for (var at = Math.Max(lastWords, 0); at < blocks.Count; at++)
            blocks[at] = blocks[at].KeptWithNext();
    }

    private IEnumerable<Block> Read(IElement element, string style)
    {
        var classes = element.ClassList;
        switch (element)
        {
            case IHtmlTableElement table:
                return [WordTable.Build(table, this), Spacer];
            // in templates, "heads" is the letterhead, and "ends" holds the recipients and signatures
            case var _ when classes.Contains("heads"):
                return
                [
                    SideBySide(
                        element,
                        [PaperLayout.LetterheadLeftWidth, lineWidth - PaperLayout.LetterheadLeftWidth],
                        WordStyles.Head
                    ),
                    Spacer,
                ];
            case var _ when classes.Contains("ends"):
                return
                [
                    Spacer.KeptWithNext(),
                    SideBySide(element, EqualWidths(classes.Contains("three") ? 3 : 2), WordStyles.Sign),
                    Spacer,
                ];
            case var _ when classes.Contains("flow"):
                return [SideBySide(element, EqualWidths(2), WordStyles.SmallCell), Spacer];
            case var _ when classes.Contains("framed"):
                return [Framed(element), Spacer];
            // a letter has no heading with its type; its subject is printed below its number
            case var _ when classes.Contains("letter"):
                return Lines(element.Children.Where(line => line.LocalName != "h1"), _ => WordStyles.Letter);
            case { LocalName: "div" } when classes.Contains("together"):
                var parts = ReadChildren(element, style);
                return [.. parts.SkipLast(1).Select(part => part.KeptWithNext()), .. parts.TakeLast(1)];
            case { LocalName: "div" or "article" or "section" or "header" }:
                return ReadChildren(element, classes.Contains("sign") ? WordStyles.Sign : style);
            case { LocalName: "ul" or "ol" }:
                return classes.Contains("to")
                    ? Lines(element.Children, at => at == 0 ? WordStyles.Recipients : WordStyles.Recipient)
                    : Items(element);
            case { LocalName: "svg" } when WordCurve.Read(element, style) is { } curve:
                return [new(curve)];
            case { LocalName: "hr" }:
                return [new(WordLine.Empty(WordStyles.Rule))];
            default:
                var ownStyle = StyleOf(element, classes, style);
                if (new WordLine().Add(element, default).ToParagraph(ownStyle) is not { } paragraph)
                    return [];
                if (ownStyle == WordStyles.Body && IsHeading(element))
                    return [new Block(paragraph).KeptWithNext()];
                if (ownStyle != WordStyles.About)
                    return [new(paragraph)];
                var dashes = new WordLine().Add(element.Owner!.CreateTextNode("-----"), default);
                return [new(paragraph), new(dashes.ToParagraph(WordStyles.Dashes)!)];
        }
    }

    /// <summary>A paragraph that is bold throughout.</summary>
    private static bool IsHeading(IElement paragraph) =>
        paragraph.ChildNodes is [IElement { LocalName: "strong" or "b" }];

    private static string StyleOf(IElement element, ITokenList classes, string style) =>
        element.LocalName switch
        {
            "h1" => WordStyles.Title,
            "h2" or "h3" => WordStyles.Section,
            _ when classes.Contains("about") => WordStyles.About,
            // in older templates, a legal basis is italic unless it follows an upright one
            _ when classes.Contains("ground") && !element.Matches(".basis ~ *") => WordStyles.LegalBasis,
            _ when classes.Contains("act") => WordStyles.Act,
            _ when classes.Contains("restricted") => WordStyles.Restricted,
            _ when classes.Contains("void") => WordStyles.Void,
            _ when classes.Contains("room") => style == WordStyles.Sign ? WordStyles.SignRoom : WordStyles.Room,
            _ => style,
        };

    /// <summary>An empty paragraph that separates two tables. Word would merge adjacent tables.</summary>
    private static Block Spacer => new(WordLine.Empty(WordStyles.Spacer));

    private int[] EqualWidths(int count) => [.. Enumerable.Repeat(lineWidth / count, count)];

    private static IEnumerable<Block> Lines(IEnumerable<IElement> lines, Func<int, string> styleOf) =>
        lines
            .Select((line, at) => new WordLine().Add(line, default).ToParagraph(styleOf(at)))
            .OfType<W.Paragraph>()
            .Select(line => new Block(line));

    private IEnumerable<Block> Items(IElement list)
    {
        var number = lists.Begin(list.LocalName == "ol");
        foreach (var item in list.Children)
        {
            // the first line carries the mark; further paragraphs, lists and tables of the item follow it
            var isFirst = true;
            foreach (var block in ReadChildren(item, WordStyles.Item))
            {
                if (isFirst && block.Element is W.Paragraph { ParagraphProperties: { NumberingProperties: null } line })
                    line.NumberingProperties = new W.NumberingProperties(
                        new W.NumberingLevelReference { Val = 0 },
                        new W.NumberingId { Val = number }
                    );
                isFirst = false;
                yield return block;
            }
        }
    }

    /// <summary>Puts elements side by side, without borders and on one page. Used for the letterhead and the signatures.</summary>
    private Block SideBySide(IElement element, int[] widths, string style) =>
        new(
            Table(WordStyles.Columns, widths),
            element
                .Children.Chunk(widths.Length)
                .Select(row => new W.TableRow([
                    // Word cuts off a row that must stay whole and is taller than a page
                    element.TextContent.Length < LongTextLength
                        ? new W.TableRowProperties(new W.CantSplit())
                        : new W.TableRowProperties(),
                    .. widths.Select((width, at) => Cell(at < row.Length ? row[at] : null, width, style)),
                ]))
        );

    /// <summary>A box of a diagram, as a table with one cell.</summary>
    private Block Framed(IElement element)
    {
        var cell = element.Owner!.CreateElement("td");
        cell.Append([.. element.ChildNodes.Select(node => node.Clone())]);
        return new(
            Table(WordStyles.BorderedTable, [lineWidth]),
            [new W.TableRow(new W.TableRowProperties(new W.CantSplit()), Cell(cell, lineWidth, WordStyles.SmallCell))]
        );
    }

    /// <summary>A cell holds at least one paragraph, and ends with one.</summary>
    public W.TableCell Cell(IElement? content, int width, string style, W.TableCellProperties? properties = null)
    {
        properties ??= new();
        properties.TableCellWidth = new W.TableCellWidth { Width = $"{width}", Type = W.TableWidthUnitValues.Dxa };
        var cell = new W.TableCell(properties);
        if (content is not null)
            cell.Append(
                new WordBlocks(lists, width - 2 * PaperLayout.Padding)
                    .ConvertCellContent(content, style)
                    .Select(block => block.ToCompleteElement())
            );
        if (cell.LastChild is not W.Paragraph)
            cell.Append(WordLine.Empty(style));
        return cell;
    }

    /// <summary>Converts the content of a column. For a table cell that is its children; any other element is converted as a whole.</summary>
    private IEnumerable<Block> ConvertCellContent(IElement content, string style) =>
        content is IHtmlTableCellElement ? ReadChildren(content, style) : Read(content, style);

    /// <summary>A table without its rows.</summary>
    public static W.Table Table(string style, int[] widths) =>
        new(
            new W.TableProperties
            {
                TableStyle = new W.TableStyle { Val = style },
                TableWidth = new() { Width = $"{widths.Sum()}", Type = W.TableWidthUnitValues.Dxa },
                TableLayout = new W.TableLayout { Type = W.TableLayoutValues.Fixed },
            },
            new W.TableGrid(widths.Select(width => new W.GridColumn { Width = $"{width}" }))
        );
}
