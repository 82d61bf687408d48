using System.Text;
using Procedures.Api.OfficeFiles.Signatures;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Tokens;

namespace Procedures.Api.OfficeFiles.Secrecy;

/// <summary>Finds a secrecy mark on a page of a PDF: in a line, a column, a slanted watermark or a stamp that an editor has added.</summary>
internal static class PdfMarks
{
    /// <summary>A wider gap separates two columns. It is a multiple of the font's size.</summary>
    private const double MaxGapInFontSizes = 2.5;

    public static bool HasMark(Page page, PdfDocument pdf) =>
        PiecesOn(page).Concat(CommentsOn(page, pdf)).Any(SecrecyMarks.IsMark);

    /// <summary>The letters that are written one after another in one direction, without their spaces.</summary>
    private static IEnumerable<string> PiecesOn(Page page)
    {
        var piece = new StringBuilder();
        Letter? previous = null;
        foreach (var letter in page.Letters.Where(letter => !PdfWords.IsSpace(letter)))
        {
            var isAccent = CharUnicodeInfo.GetUnicodeCategory(letter.Value[0]) == UnicodeCategory.NonSpacingMark;
            if (!isAccent && previous is not null && !Continues(previous, letter))
            {
                yield return piece.ToString();
                piece.Clear();
            }
            piece.Append(letter.Value);
            previous = isAccent ? previous : letter;
        }
        yield return piece.ToString();
    }

    private static bool Continues(Letter previous, Letter next)
    {
        var (start, end) = (previous.StartBaseLine, previous.EndBaseLine);
        var (sin, cos) = Math.SinCos(Math.Atan2(end.Y - start.Y, end.X - start.X));
        var (right, up) = (next.StartBaseLine.X - end.X, next.StartBaseLine.Y - end.Y);
        var along = right * cos + up * sin;
        var across = up * cos - right * sin;
        // the parser gives a slanted letter too small a size
        var size = Math.Max(previous.PointSize, double.Hypot(end.X - start.X, end.Y - start.Y));
        return Math.Abs(along) <= MaxGapInFontSizes * size && Math.Abs(across) <= size / 2;
    }

    private static IEnumerable<string> CommentsOn(Page page, PdfDocument pdf) =>
        from annotation in (pdf.Entry(page.Dictionary, "Annots") as ArrayToken)?.Data ?? []
        let comment = pdf.Entry(annotation, "Contents") as IDataToken<string>
        where comment is not null
        select comment.Data;
}
