using PdfSharp.Drawing;
using Procedures.Api.OfficeFiles.Word;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>Lays out the paragraphs of a Word file in lines, by their styles.</summary>
internal sealed class ParagraphLayout(Typeface typeface, WordLists lists)
{
    /// <summary>Word puts the baseline at this share of a line of exact height.</summary>
    private const double Baseline = 0.8;
    private const int UnderlineOffset = 40;
    private const int SuperscriptRise = 100;
    private const int SubscriptRise = -40;
    private static readonly string DottedLine = new('…', 30);

    private readonly Dictionary<int, int> itemCountByList = [];

    public IEnumerable<Strip> LayOut(W.Paragraph paragraph, double width)
    {
        var properties = paragraph.ParagraphProperties!;
        var style = WordStyles.StyleOf(properties.ParagraphStyleId?.Val?.Value ?? WordStyles.Body);
        if (WordCurve.PointsIn(paragraph) is [_, ..] curve)
        {
            yield return new(style.Height, [.. curve.Zip(curve.Skip(1), LineBetween)]);
            yield break;
        }
        var room = width - style.Left - style.Right;
        var pieces = paragraph.Descendants<W.Run>().SelectMany(run => PiecesOf(run, style));
        var lines = LineBreaks.Break(pieces, room, style.FirstLine, typeface).ToList();
        var staysWithNext = style.StaysWithNext || properties.KeepNext is not null;
        foreach (var (at, line) in lines.Index())
        {
            var isFirst = at == 0;
            var isLast = at == lines.Count - 1;
            var indent = isFirst ? style.FirstLine : 0;
            List<Mark> marks =
            [
                .. PlaceLine(line, style, style.Left + indent, room - indent),
                .. Borders(style, width, isFirst, isLast),
            ];
            if (isFirst && properties.NumberingProperties is { } item)
                marks.Insert(0, Bullet(item.NumberingId!.Val!.Value, style));

            // widow and orphan control: the first or last line of a paragraph is never alone on a page
            var staysInParagraph = isFirst || at == lines.Count - 2;
            yield return new(style.Height, marks)
            {
                Before = isFirst ? style.Before : 0,
                After = isLast ? style.After : 0,
                StaysWithNext = isLast ? staysWithNext : staysInParagraph,
            };
        }
    }

    private static LineMark LineBetween((int X, int Y) from, (int X, int Y) to) =>
        new(from.X, from.Y, to.X - from.X, to.Y - from.Y);

    private IEnumerable<Piece> PiecesOf(W.Run run, WordStyles.ParagraphStyle style)
    {
        var blank = BlankOf(run.RunProperties ?? new(), style);
        if (run.GetFirstChild<W.Break>() is not null)
            yield return blank with
            {
                Text = "\n",
            };
        // nobody can type into a PDF, so a field of Word becomes a line for handwriting
        var written = run.Parent is W.SdtContentRun ? DottedLine : run.InnerText;
        var text = style.Capitals ? written.ToUpperInvariant() : written;
        foreach (var (at, word) in text.Split(' ').Index())
        {
            if (at > 0)
                yield return Measured(" ", blank.Font);
            foreach (var (letters, font) in typeface.PartsOf(word, blank.Font))
                yield return Measured(letters, font);
        }

        Piece Measured(string letters, XFont font) =>
            blank with
            {
                Text = letters,
                Font = font,
                Width = typeface.WidthOf(letters, font),
            };
    }

    /// <summary>Returns a piece without text, in the font of a run.</summary>
    private Piece BlankOf(W.RunProperties run, WordStyles.ParagraphStyle style)
    {
        if (run.RunStyle?.Val == WordStyles.PartyName)
            style = style with { Size = PaperLayout.PartyNameFontSize, Bold = true, Underlined = true };
        var size = run.FontSize?.Val?.Value is { } explicitSize
            ? int.Parse(explicitSize, CultureInfo.InvariantCulture)
            : style.Size;
        var rise = 0;
        if (run.VerticalTextAlignment?.Val?.Value is { } position)
        {
            size = size * 2 / 3;
            rise = position == W.VerticalPositionValues.Superscript ? SuperscriptRise : SubscriptRise;
        }
        var font = typeface.Font(size, style.Bold || run.Bold is not null, style.Italic || run.Italic is not null);
        return new("", font, 0, style.Underlined || run.Underline is not null, rise);
    }

    private static IEnumerable<Mark> PlaceLine(
        TypesetLine line,
        WordStyles.ParagraphStyle style,
        double left,
        double room
    )
    {
        var spare = room - line.Pieces.Sum(piece => piece.Width);
        var spaces = line.Pieces.Count(piece => piece.IsSpace);
        var isStretched = style.Alignment == W.JustificationValues.Both && line.IsFull;
        if (style.Alignment == W.JustificationValues.Center)
            left += spare / 2;
        if (style.Alignment == W.JustificationValues.Right)
            left += spare;
        foreach (var piece in line.Pieces)
        {
            var baseline = style.Height * Baseline - piece.Rise;
            var width = isStretched && piece.IsSpace ? piece.Width + spare / spaces : piece.Width;
            yield return new TextMark(left, baseline, piece.Text, piece.Font);
            if (piece.IsUnderlined)
                yield return new LineMark(left, baseline + UnderlineOffset, width);
            left += width;
        }
    }

    private TextMark Bullet(int list, WordStyles.ParagraphStyle style)
    {
        itemCountByList[list] = itemCountByList.GetValueOrDefault(list) + 1;
        var text = lists.MarkOf(list, itemCountByList[list]) + " ";
        return new(style.Left - PaperLayout.Indent, style.Height * Baseline, text, typeface.Font(style.Size));
    }

    private static IEnumerable<Mark> Borders(WordStyles.ParagraphStyle style, double width, bool isFirst, bool isLast)
    {
        if (isLast && style.Id is WordStyles.Void or WordStyles.Rule)
            yield return new LineMark(0, style.Height, width);
        if (style.Id != WordStyles.Void)
            yield break;
        if (isFirst)
            yield return new LineMark(0, 0, width);
        yield return new LineMark(0, 0, Height: style.Height);
        yield return new LineMark(width, 0, Height: style.Height);
    }
}
