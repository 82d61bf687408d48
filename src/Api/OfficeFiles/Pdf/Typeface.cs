using System.Text;
using PdfSharp.Drawing;
using PdfSharp.Fonts;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>The fonts of one PDF file, and the widths of its words.</summary>
internal sealed class Typeface : IDisposable
{
    private readonly Dictionary<(string Family, double Points, XFontStyleEx Style), XFont> fonts = [];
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
        return Font(FontFile.TextFamily, size / 2.0, style);
    }

    /// <summary>In twentieths of a point.</summary>
    public double WidthOf(string text, XFont font) => ruler.MeasureString(text, font).Width * Mark.PerPoint;

    /// <summary>Splits a word where the font must change. A character that no font has becomes a box.</summary>
    public IEnumerable<(string Text, XFont Font)> PartsOf(string word, XFont font)
    {
        var part = new StringBuilder();
        var fontOfPart = font;
        foreach (var letter in PrintedLetters.Split(word))
        {
            var fontOfLetter = FindFontFor(letter, font);
            if (part.Length > 0 && (fontOfLetter ?? font) != fontOfPart)
            {
                yield return (part.ToString(), fontOfPart);
                part.Clear();
            }
            fontOfPart = fontOfLetter ?? font;
            part.Append(fontOfLetter is null ? PrintedLetters.Box : letter);
        }
        if (part.Length > 0)
            yield return (part.ToString(), fontOfPart);
    }

    public void Dispose() => ruler.Dispose();

    private XFont? FindFontFor(string letter, XFont wanted)
    {
        if (FontFile.Get(wanted).CanPrint(letter))
            return wanted;
        if (FontFile.Regular.CanPrint(letter))
            return Font(FontFile.TextFamily, wanted.Size, XFontStyleEx.Regular);
        return FontFile.Symbols.CanPrint(letter)
            ? Font(FontFile.SymbolFamily, wanted.Size, XFontStyleEx.Regular)
            : null;
    }

    private XFont Font(string family, double points, XFontStyleEx style)
    {
        if (!fonts.TryGetValue((family, points, style), out var font))
            fonts[(family, points, style)] = font = new XFont(family, points, style, XPdfFontOptions.UnicodeDefault);
        return font;
    }

    private sealed class EmbeddedFonts : IFontResolver
    {
        public FontResolverInfo ResolveTypeface(string familyName, bool bold, bool italic) =>
            new(FontFile.Get(familyName, bold, italic).Name);

        public byte[] GetFont(string faceName) => FontFile.Read(faceName);
    }
}
