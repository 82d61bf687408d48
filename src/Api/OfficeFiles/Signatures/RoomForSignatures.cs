using System.Drawing;
using UglyToad.PdfPig;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>Where the picture of a signature may lie: on blank paper, or on the signer's post and name, as a seal does.</summary>
internal sealed class RoomForSignatures
{
    /// <summary>An eighth of an A4 page, in square points.</summary>
    private const float MaxPictureArea = 595 * 842 / 8f;

    private readonly List<Glyph> protectedText;

    public RoomForSignatures(PdfDocument original, IReadOnlyList<string> signatureBlocks)
    {
        protectedText =
        [
            .. from page in original.GetPages()
            from letter in page.Letters
            from character in WithoutSpaces(letter.Value)
            let box = letter.BoundingBox
            select new Glyph(character, page.Number, RectangleBetween(box.Left, box.Bottom, box.Right, box.Top)),
        ];
        foreach (var block in signatureBlocks.Select(WithoutSpaces))
        {
            var text = string.Concat(protectedText.Select(glyph => glyph.Character));
            var start = text.LastIndexOf(block, StringComparison.OrdinalIgnoreCase);
            if (start >= 0)
                protectedText.RemoveRange(start, block.Length);
        }
    }

    /// <param name="corners">the /Rect of an annotation</param>
    public bool Allows(int page, double[] corners)
    {
        if (corners is not [var x1, var y1, var x2, var y2])
            return false;
        var picture = RectangleBetween(x1, y1, x2, y2);
        return picture.Width * picture.Height <= MaxPictureArea
            && !protectedText.Any(glyph => glyph.Page == page && glyph.Box.IntersectsWith(picture));
    }

    internal static RectangleF RectangleBetween(double x1, double y1, double x2, double y2) =>
        new((float)Math.Min(x1, x2), (float)Math.Min(y1, y2), (float)Math.Abs(x2 - x1), (float)Math.Abs(y2 - y1));

    private static string WithoutSpaces(string text) =>
        string.Concat(text.Where(character => !char.IsWhiteSpace(character)));

    private sealed record Glyph(char Character, int Page, RectangleF Box);
}
