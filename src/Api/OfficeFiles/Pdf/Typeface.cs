using System.Text;
using PdfSharp.Drawing;
using PdfSharp.Fonts;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>
/// Liberation Serif, which has the widths of Times New Roman and all Vietnamese letters.
/// It comes with the program, so a server needs no fonts.
/// </summary>
internal sealed class Typeface : IDisposable
{
    private const string Family = "Liberation Serif";
    private const char Missing = '□';

    private readonly Dictionary<(int Size, XFontStyleEx Style), XFont> fonts = [];
    private readonly XGraphics ruler = XGraphics.CreateMeasureContext(
        new XSize(1, 1),
        XGraphicsUnit.Point,
        XPageDirection.Downwards
    );

    static Typeface() => GlobalFontSettings.FontResolver = new EmbeddedFonts();

    /// <param name="size">in half points</param>
    public XFont Font(int size, bool bold = false, bool italic = false)
    {
        var style =
            (bold ? XFontStyleEx.Bold : XFontStyleEx.Regular) | (italic ? XFontStyleEx.Italic : XFontStyleEx.Regular);
        if (!fonts.TryGetValue((size, style), out var font))
            fonts[(size, style)] = font = new XFont(Family, size / 2.0, style, XPdfFontOptions.UnicodeDefault);
        return font;
    }

    /// <summary>In twentieths of a point.</summary>
    public double WidthOf(string text, XFont font) => ruler.MeasureString(text, font).Width * Mark.PerPoint;

    /// <summary>Joins letters with their tone marks, so that a search finds them. A sign that the font lacks becomes a box.</summary>
    public static string Printable(string text, XFont font)
    {
        var printable = new StringBuilder(text.Length);
        foreach (var letter in text.Normalize().EnumerateRunes())
        {
            if (Rune.GetUnicodeCategory(letter) == UnicodeCategory.Format)
                continue;
            var isKnown = letter.IsBmp && GlyphHelper.GlyphIndexFromCodePoint(letter.Value, font) != 0;
            printable.Append(isKnown ? (char)letter.Value : Missing);
        }
        return printable.ToString();
    }

    public void Dispose() => ruler.Dispose();

    private sealed class EmbeddedFonts : IFontResolver
    {
        public FontResolverInfo ResolveTypeface(string familyName, bool bold, bool italic) =>
            (bold, italic) switch
            {
                (true, true) => new("LiberationSerif-BoldItalic"),
                (true, false) => new("LiberationSerif-Bold"),
                (false, true) => new("LiberationSerif-Italic"),
                (false, false) => new("LiberationSerif-Regular"),
            };

        public byte[] GetFont(string faceName)
        {
            using var resource = typeof(Typeface).Assembly.GetManifestResourceStream(faceName)!;
            var font = new byte[resource.Length];
            resource.ReadExactly(font);
            return font;
        }
    }
}
