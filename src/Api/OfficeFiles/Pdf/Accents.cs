using System.Text;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>Where an accent is drawn, from the origin of its letter. Up is positive, and 1 is the size of the font.</summary>
internal readonly record struct PlacedAccent(char Accent, double Right, double Up);

/// <summary>
/// Places the accents that Unicode cannot join with their letter, such as the breve of ê̆ and ơ̆ in Jrai and Bahnar. PDFsharp does not
/// read a font's rules for them, and would draw the breve into the circumflex.
/// </summary>
/// <remarks>HarfBuzz could place them, but needs a native library for each platform.</remarks>
internal static class Accents
{
    private const double Gap = 0.04;

    /// <summary>An accent whose ink begins higher than this belongs above its letter.</summary>
    private const double MinHeightOfUpperAccent = 0.45;

    public static bool IsAccent(char sign) => char.GetUnicodeCategory(sign) == UnicodeCategory.NonSpacingMark;

    /// <param name="letter">a letter, and then its accents from the nearest to the farthest</param>
    public static IEnumerable<PlacedAccent> PlaceOn(string letter, FontFile font)
    {
        var (_, _, bottom, top) = font.InkOf(letter[0]);
        // the horn of ơ is not part of its body, so the breve goes above the o
        var body = font.InkOf(letter.Normalize(NormalizationForm.FormD)[0]);
        foreach (var accent in letter[1..])
        {
            var ink = font.InkOf(accent);
            var up = 0.0;
            if (ink.Bottom > MinHeightOfUpperAccent)
            {
                up = top + Gap - ink.Bottom;
                top = ink.Top + up;
            }
            else if (ink.Top < 0)
            {
                up = bottom - Gap - ink.Top;
                bottom = ink.Bottom + up;
            }
            var lean = font.Slant * (ink.CentreY + up - body.CentreY);
            yield return new(accent, body.CentreX + lean - ink.CentreX, up);
        }
    }
}
