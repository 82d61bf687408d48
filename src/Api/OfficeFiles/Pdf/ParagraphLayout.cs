using System.Globalization;
using Procedures.Api.OfficeFiles.Word;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>Sets the paragraphs of a Word file in lines, by their styles.</summary>
internal sealed class ParagraphLayout(Typeface typeface, WordLists lists)
{
    /// <summary>Word puts the baseline at this share of a line of exact height.</summary>
    private const double Baseline = 0.8;
    private const int UnderlineBelow = 40;
    private const int SuperscriptRise = 100;
    private const int SubscriptRise = -40;
    private static readonly string DottedLine = new('…', 30);

    private readonly Dictionary<int, int> itemsOfList = [];

    public IEnumerable<Strip> Of(W.Paragraph paragraph, double width)
    {
        var properties = paragraph.ParagraphProperties!;
        var look = WordStyles.LookOf(properties.ParagraphStyleId?.Val?.Value ?? WordStyles.Body);
        var room = width - look.Left - look.Right;
        var pieces = paragraph.Descendants<W.Run>().SelectMany(run => PiecesOf(run, look));
        var lines = LineBreaks.Of(pieces, room, look.FirstLine, typeface).ToList();
        var staysWithNext = look.StaysWithNext || properties.KeepNext is not null;
        foreach (var (at, line) in lines.Index())
        {
            var isFirst = at == 0;
            var isLast = at == lines.Count - 1;
            var indent = isFirst ? look.FirstLine : 0;
            List<Mark> marks =
            [
                .. Set(line, look, look.Left + indent, room - indent),
                .. Borders(look, width, isFirst, isLast),
            ];
            if (isFirst && properties.NumberingProperties is { } item)
                marks.Insert(0, Bullet(item.NumberingId!.Val!.Value, look));

            // neither the first nor the last line of a paragraph stands alone on a page
            var staysInParagraph = isFirst || at == lines.Count - 2;
            yield return new(look.Height, marks)
            {
                Before = isFirst ? look.Before : 0,
                After = isLast ? look.After : 0,
                StaysWithNext = isLast ? staysWithNext : staysInParagraph,
            };
        }
    }

    private IEnumerable<Piece> PiecesOf(W.Run run, WordStyles.Look look)
    {
        var blank = BlankOf(run.RunProperties ?? new(), look);
        if (run.GetFirstChild<W.Break>() is not null)
            yield return blank with
            {
                Text = "\n",
            };
        // nobody can type into a PDF, so a field of Word becomes a line for handwriting
        var written = run.Parent is W.SdtContentRun ? DottedLine : run.InnerText;
        var text = Typeface.Printable(look.Capitals ? written.ToUpperInvariant() : written, blank.Font);
        foreach (var (at, word) in text.Split(' ').Index())
        {
            if (at > 0)
                yield return Measured(" ");
            if (word.Length > 0)
                yield return Measured(word);
        }

        Piece Measured(string letters) => blank with { Text = letters, Width = typeface.WidthOf(letters, blank.Font) };
    }

    /// <summary>A piece without text, in the font of a run.</summary>
    private Piece BlankOf(W.RunProperties run, WordStyles.Look look)
    {
        if (run.RunStyle?.Val == WordStyles.Nation)
            look = look with { Size = SheetLayout.Nation, Bold = true, Underlined = true };
        var size = run.FontSize?.Val?.Value is { } own ? int.Parse(own, CultureInfo.InvariantCulture) : look.Size;
        var rise = 0;
        if (run.VerticalTextAlignment?.Val?.Value is { } position)
        {
            size = size * 2 / 3;
            rise = position == W.VerticalPositionValues.Superscript ? SuperscriptRise : SubscriptRise;
        }
        var font = typeface.Font(size, look.Bold || run.Bold is not null, look.Italic || run.Italic is not null);
        return new("", font, 0, look.Underlined || run.Underline is not null, rise);
    }

    private static IEnumerable<Mark> Set(TextLine line, WordStyles.Look look, double left, double room)
    {
        var spare = room - line.Pieces.Sum(piece => piece.Width);
        var spaces = line.Pieces.Count(piece => piece.IsSpace);
        var isStretched = look.Stands == W.JustificationValues.Both && line.IsFull;
        if (look.Stands == W.JustificationValues.Center)
            left += spare / 2;
        if (look.Stands == W.JustificationValues.Right)
            left += spare;
        foreach (var piece in line.Pieces)
        {
            var baseline = look.Height * Baseline - piece.Rise;
            var width = isStretched && piece.IsSpace ? piece.Width + spare / spaces : piece.Width;
            yield return new TextMark(left, baseline, piece.Text, piece.Font);
            if (piece.IsUnderlined)
                yield return new LineMark(left, baseline + UnderlineBelow, width);
            left += width;
        }
    }

    private TextMark Bullet(int list, WordStyles.Look look)
    {
        itemsOfList[list] = itemsOfList.GetValueOrDefault(list) + 1;
        var text = lists.MarkOf(list, itemsOfList[list]) + " ";
        return new(look.Left - SheetLayout.Indent, look.Height * Baseline, text, typeface.Font(look.Size));
    }

    private static IEnumerable<Mark> Borders(WordStyles.Look look, double width, bool isFirst, bool isLast)
    {
        if (isLast && look.Id is WordStyles.Void or WordStyles.Rule)
            yield return new LineMark(0, look.Height, width);
        if (look.Id != WordStyles.Void)
            yield break;
        if (isFirst)
            yield return new LineMark(0, 0, width);
        yield return new LineMark(0, 0, Height: look.Height);
        yield return new LineMark(width, 0, Height: look.Height);
    }
}
