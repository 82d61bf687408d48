using System.Drawing;
using System.Text.RegularExpressions;
using Procedures.Api.OfficeFiles.Secrecy;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <param name="IsCovered">a picture of a signature, or another annotation, lies over one of its letters</param>
public sealed record PdfWord(string Text, bool IsCovered = false);

/// <summary>Reads the text of a PDF in the order in which it was written, so that the cells of a table stay whole.</summary>
internal static partial class PdfWords
{
    /// <summary>A wider gap between two letters separates two words. It is a share of the font's size.</summary>
    private const double MaxGapInFontSizes = 0.2;

    /// <summary>Leaves out page numbers.</summary>
    public static ExtractedWords Read(byte[] file)
    {
        try
        {
            using (var measured = UploadedPdf.Open(file, allowsRepair: true))
                DrawingBudget.Check(measured);
            using var pdf = UploadedPdf.Open(file, allowsRepair: true);
            var words = new List<PdfWord>();
            foreach (var page in pdf.GetPages())
            {
                if (PdfMarks.HasMark(page, pdf))
                    return new([], IsMarkedSecret: true);
                words.AddRange(WordsOn(page, PicturesOn(page, pdf)));
            }
            return new(words);
        }
#pragma warning disable CA1031 // the parser throws exceptions of many types for a damaged file
        catch (Exception)
#pragma warning restore CA1031
        {
            return new([]);
        }
    }

    private static IEnumerable<PdfWord> WordsOn(Page page, List<RectangleF> pictures)
    {
        var pageNumber = PageNumberOn(page);
        var word = new List<Letter>();
        foreach (var letter in page.Letters.Where(letter => !pageNumber.Contains(letter)))
        {
            if (word.Count > 0 && (IsSpace(letter) || AreApart(word[^1], letter)))
            {
                yield return WordOf(word, pictures);
                word.Clear();
            }
            if (!IsSpace(letter))
                word.Add(letter);
        }
        if (word.Count > 0)
            yield return WordOf(word, pictures);
    }

    /// <summary>The letters of the highest or the lowest line, if that line says only the number of its page.</summary>
    private static HashSet<Letter> PageNumberOn(Page page)
    {
        var lines = page
            .Letters.Where(letter => !IsSpace(letter))
            .GroupBy(letter => Math.Round(letter.StartBaseLine.Y))
            .OrderBy(line => line.Key)
            .ToList();
        var outermost = lines.Take(1).Concat(lines.TakeLast(1));
        return [.. outermost.Where(IsPageNumber).SelectMany(line => line)];

        bool IsPageNumber(IEnumerable<Letter> line) =>
            PageNumber().Match(TextOf(line)).Groups["page"].Value == page.Number.ToString(CultureInfo.InvariantCulture);
    }

    private static List<RectangleF> PicturesOn(Page page, PdfDocument pdf) =>
        [
            .. from annotation in pdf.ItemsAt(page.Dictionary, "Annots")
            where pdf.NameAt(annotation, "Subtype") is not ("Link" or "Popup")
            let corners = pdf.NumbersAt(annotation, "Rect")
            select RoomForSignatures.RectangleBetween(corners[0], corners[1], corners[2], corners[3]),
        ];

    private static PdfWord WordOf(List<Letter> letters, List<RectangleF> pictures)
    {
        var centres = letters.Select(letter => letter.BoundingBox.Centroid);
        var isCovered = centres.Any(centre =>
            pictures.Any(picture => picture.Contains((float)centre.X, (float)centre.Y))
        );
        return new(TextOf(letters), isCovered);
    }

    /// <summary>An accent that is drawn by itself may stand anywhere near its letter.</summary>
    internal static bool AreApart(Letter previous, Letter next)
    {
        if (CharUnicodeInfo.GetUnicodeCategory(next.Value[0]) == UnicodeCategory.NonSpacingMark)
            return false;
        var isOnOtherLine = Math.Abs(next.StartBaseLine.Y - previous.StartBaseLine.Y) > next.PointSize / 2;
        return isOnOtherLine || next.StartBaseLine.X - previous.EndBaseLine.X > next.PointSize * MaxGapInFontSizes;
    }

    internal static bool IsSpace(Letter letter) => string.IsNullOrWhiteSpace(letter.Value);

    private static string TextOf(IEnumerable<Letter> letters) => string.Concat(letters.Select(letter => letter.Value));

    /// <summary>"2", "-2-", "2/5" or "Trang 2", without its spaces.</summary>
    [GeneratedRegex("^(trang|-)?(?<page>[0-9]+)(/[0-9]+|-)?$", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex PageNumber();
}
