using System.Text;
using Procedures.Api.OfficeFiles.Secrecy;
using Procedures.Api.OfficeFiles.Signatures;
using UglyToad.PdfPig.Content;

namespace Procedures.Api.OfficeFiles.Texts;

/// <summary>Reads a PDF as lines of text. Only one page is laid out at a time.</summary>
internal static class PdfText
{
    private const long MaxUnpackedBytes = 512L * 1024 * 1024;

    /// <summary>A digit that is smaller than this share of its line's font size is a footnote mark.</summary>
    private const double FootnoteSizeRatio = 0.75;

    /// <summary>
    /// A line begins a paragraph if the spacing above it is more than this multiple of the usual line spacing.
    /// </summary>
    private const double ParagraphSpacingRatio = 1.2;

    private sealed record Line(double Baseline, List<Letter> Letters);

    /// <summary>For a damaged file, the parser throws exceptions of many types.</summary>
    public static IEnumerable<TextPage> Read(byte[] file)
    {
        using var pdf = UploadedPdf.Open(file, allowsRepair: true, MaxUnpackedBytes);
        foreach (var page in DrawingBudget.CheckedPages(pdf))
            yield return PdfMarks.HasMark(page, pdf)
                ? throw new TextFaultException(TextFault.MarkedSecret)
                : new TextPage(page.Number, pdf.NumberOfPages, TextLinesOf(LinesOn(page)));
    }

    private static List<Line> LinesOn(Page page)
    {
        var lines = new List<Line>();
        var pieces = PiecesOn(page).Where(piece => !piece.Letters.TrueForAll(PdfWords.IsSpace));
        var onOneLine = new List<Line>();
        foreach (var piece in pieces.OrderByDescending(piece => piece.Baseline))
        {
            if (onOneLine.Count > 0 && !IsOn(onOneLine[0], piece.Letters[0]))
                Join();
            onOneLine.Add(piece);
        }
        if (onOneLine.Count > 0)
            Join();
        return lines;

        void Join()
        {
            var fromLeft = onOneLine.OrderBy(piece => piece.Letters[0].StartBaseLine.X);
            lines.Add(new(onOneLine[0].Baseline, [.. fromLeft.SelectMany(piece => piece.Letters)]));
            onOneLine.Clear();
        }
    }

    /// <summary>Letters that are written one after another on one line. That order keeps an accent behind its letter.</summary>
    private static List<Line> PiecesOn(Page page)
    {
        var pieces = new List<Line>();
        var strikes = new PdfStrikes(page);
        foreach (var letter in page.Letters.Where(letter => letter.Value.Length > 0 && !strikes.IsStruckOut(letter)))
            if (pieces is [.., var last] && IsOn(last, letter))
                last.Letters.Add(letter);
            else
                pieces.Add(new(letter.StartBaseLine.Y, [letter]));
        return pieces;
    }

    private static bool IsOn(Line line, Letter letter) =>
        Math.Abs(line.Baseline - letter.StartBaseLine.Y) <= Math.Max(letter.PointSize, line.Letters[0].PointSize) / 2;

    private static TextLine[] TextLinesOf(List<Line> lines)
    {
        double[] spacings = [.. lines.Zip(lines.Skip(1), (upper, lower) => upper.Baseline - lower.Baseline)];
        var usualSpacing = spacings.Order().ElementAtOrDefault(spacings.Length / 4);
        return [.. lines.Select((line, index) => new TextLine(TextOf(line), BeginsNewParagraph(index)))];

        bool BeginsNewParagraph(int index) => index > 0 && spacings[index - 1] > ParagraphSpacingRatio * usualSpacing;
    }

    private static string TextOf(Line line)
    {
        var size = line.Letters.Select(letter => letter.PointSize).Order().ElementAt(line.Letters.Count / 2);
        var text = new StringBuilder();
        Letter? previous = null;
        foreach (var letter in line.Letters)
        {
            if (letter.PointSize < FootnoteSizeRatio * size && char.IsAsciiDigit(letter.Value[0]))
                continue;
            if (previous is not null && PdfWords.AreApart(previous, letter))
                text.Append(' ');
            text.Append(letter.Value);
            previous = letter;
        }
        return text.ToString();
    }
}
