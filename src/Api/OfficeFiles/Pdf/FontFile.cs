using PdfSharp.Drawing;
using UglyToad.PdfPig.Fonts.TrueType;
using UglyToad.PdfPig.Fonts.TrueType.Parser;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>
/// The bounding box of what a letter draws, measured from its origin on the baseline. Up is positive, and 1 is the size
/// of the font.
/// </summary>
internal readonly record struct Ink(double Left, double Right, double Bottom, double Top)
{
    public double CentreX => (Left + Right) / 2;

    public double CentreY => (Bottom + Top) / 2;
}

/// <summary>A font that comes with the program, so that a server needs none.</summary>
internal sealed class FontFile
{
    /// <summary>It has the widths of Times New Roman and all Vietnamese letters.</summary>
    public const string TextFamily = "Liberation Serif";

    /// <summary>It has the ticks, boxes and arrows that the font of the text lacks.</summary>
    public const string SymbolFamily = "DejaVu Sans";

    public static readonly FontFile Regular = new("LiberationSerif-Regular");
    public static readonly FontFile Symbols = new("DejaVuSans");
    private static readonly FontFile Bold = new("LiberationSerif-Bold");
    private static readonly FontFile Italic = new("LiberationSerif-Italic");
    private static readonly FontFile BoldItalic = new("LiberationSerif-BoldItalic");

    private readonly Lazy<TrueTypeFont> tables;

    private FontFile(string name)
    {
        Name = name;
        tables = new(() => TrueTypeFontParser.Parse(new TrueTypeDataBytes(Read(name))));
    }

    public string Name { get; }

    /// <summary>How far an upright stroke leans to the right for each unit of height.</summary>
    public double Slant => -Math.Tan(double.DegreesToRadians(tables.Value.TableRegister.PostScriptTable.ItalicAngle));

    public static FontFile Get(XFont font) => Get(font.FontFamily.Name, font.Bold, font.Italic);

    public static FontFile Get(string family, bool bold, bool italic) =>
        (family, bold, italic) switch
        {
            (SymbolFamily, _, _) => Symbols,
            (_, true, true) => BoldItalic,
            (_, true, false) => Bold,
            (_, false, true) => Italic,
            (_, false, false) => Regular,
        };

    public static byte[] Read(string name)
    {
        using var resource = typeof(FontFile).Assembly.GetManifestResourceStream(name)!;
        var font = new byte[resource.Length];
        resource.ReadExactly(font);
        return font;
    }

    /// <summary>Whether the font prints all of a text as its writer saw it.</summary>
    public bool CanPrint(string text) => text.All(letter => CanBeTypeset(letter) && GlyphOf(letter) != 0);

    public Ink InkOf(char letter)
    {
        double em = tables.Value.GetUnitsPerEm();
        return tables.Value.TryGetBoundingBox(letter, code => GlyphOf(code), out var box)
            ? new(box.Left / em, box.Right / em, box.Bottom / em, box.Top / em)
            : default;
    }

    private int GlyphOf(int letter) => tables.Value.WindowsUnicodeCMap.CharacterCodeToGlyphIndex(letter);

    /// <summary>
    /// Excludes private-use characters (they differ by font), surrogate pairs (PDFsharp writes them wrongly) and
    /// right-to-left scripts.
    /// </summary>
    private static bool CanBeTypeset(char letter) =>
        char.GetUnicodeCategory(letter) is not (UnicodeCategory.PrivateUse or UnicodeCategory.Surrogate)
        && letter is not (>= '\u0590' and <= '\u08FF' or >= '\uFB1D' and <= '\uFDFF' or >= '\uFE70' and <= '\uFEFC');
}
