using System.Text;
using PdfSharp.Drawing;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>Letters in one font.</summary>
/// <param name="Y">the baseline</param>
internal sealed record TextMark(double X, double Y, string Text, XFont Font) : Mark(X, Y)
{
    public override void Draw(XGraphics page)
    {
        if (Text.Any(Accents.IsAccent))
            DrawLetterByLetter(page);
        else
            Draw(page, Text, Start);
    }

    /// <summary>
    /// A raised accent looks like a line of its own to a PDF reader. So the file also states the word, for searching and copying.
    /// </summary>
    private void DrawLetterByLetter(XGraphics page)
    {
        // this opens PDFsharp's text object, in which the marked word must begin and end
        Draw(page, "", Start);
        var content = page.Internals.ContentStringBuilder!;
        var word = Convert.ToHexString(Encoding.BigEndianUnicode.GetBytes(Text));
        content.Append("/Span<</ActualText<FEFF").Append(word).Append(">>>BDC\n");
        var origin = Start;
        foreach (var letter in PrintedLetters.Split(Text))
        {
            Draw(page, letter[..1], origin);
            foreach (var (accent, right, up) in Accents.PlaceOn(letter, FontFile.Get(Font)))
                Draw(page, $"{accent}", origin + new XVector(right, -up) * Font.Size);
            origin.X += page.MeasureString(letter, Font).Width;
        }
        content.Append("EMC\n");
    }

    private void Draw(XGraphics page, string text, XPoint at) => page.DrawString(text, Font, XBrushes.Black, at);
}
