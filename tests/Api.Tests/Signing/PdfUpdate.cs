using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using UglyToad.PdfPig;

namespace Procedures.Api.Tests.Signing;

/// <summary>Appends an update to a PDF of one page, as an editor does. The earlier bytes stay as they are.</summary>
internal sealed class PdfUpdate
{
    private readonly byte[] file;
    private readonly string text;
    private readonly SortedDictionary<long, string> objects = [];
    private readonly long catalog;
    private readonly long pages;
    private readonly long page;
    private long nextNumber;

    public PdfUpdate(byte[] file)
    {
        this.file = file;
        text = Encoding.Latin1.GetString(file);
        catalog = LastNumber(text, "/Root");
        pages = LastNumber(BodyOf(catalog), "/Pages");
        page = LastNumber(BodyOf(pages), "/Kids");
        nextNumber = LastNumber(text, "/Size");
    }

    public byte[] AddPage()
    {
        var added = Add($"<</Type/Page/Parent {pages} 0 R/MediaBox[0 0 595 842]/Resources<<>>>>");
        objects[pages] = $"<</Type/Pages/Count 2/Kids[{page} 0 R {added} 0 R]>>";
        return Write();
    }

    public byte[] ReplaceContent()
    {
        objects[LastNumber(BodyOf(page), "/Contents")] = "<</Length 16>>\nstream\n0 0 595 842 re f\nendstream";
        return Write();
    }

    public byte[] CoverWithWhiteBox()
    {
        var box = Add("<</Type/Annot/Subtype/Square/IC[1 1 1]/F 4/Rect[80 400 550 600]>>");
        Extend(page, $"/Annots[{box} 0 R]");
        return Write();
    }

    /// <summary>An empty signature field of this name, which lies on the last place where the word stands.</summary>
    public byte[] AddSignatureField(string name, string overWord)
    {
        using var pdf = PdfDocument.Open(file);
        var box = pdf.GetPage(1)
            .GetWords()
            .Where(word => word.Text == overWord)
            .MinBy(word => word.BoundingBox.Bottom)!
            .BoundingBox;
        var corners = $"{(int)box.Left} {(int)box.Bottom - 40} {(int)box.Left + 80} {(int)box.Top}";
        var field = Add($"<</Type/Annot/Subtype/Widget/FT/Sig/T({name})/F 4/P {page} 0 R/Rect[{corners}]>>");
        Extend(page, $"/Annots[{field} 0 R]");
        Extend(catalog, $"/AcroForm<</Fields[{field} 0 R]>>");
        return Write();
    }

    private long Add(string body)
    {
        objects[nextNumber] = body;
        return nextNumber++;
    }

    private void Extend(long number, string entry) => objects[number] = $"{BodyOf(number)[..^2]}{entry}>>";

    private string BodyOf(long number) =>
        Regex.Matches(text, $@"(?s)\b{number} 0 obj(.*?)endobj")[^1].Groups[1].Value.Trim();

    private static long LastNumber(string within, string after) =>
        long.Parse(Regex.Matches(within, $@"{after}[\s\[]+(\d+)")[^1].Groups[1].Value, CultureInfo.InvariantCulture);

    private byte[] Write()
    {
        var updated = text + "\n";
        var table = "xref\n0 1\n0000000000 65535 f \n";
        foreach (var (number, body) in objects)
        {
            table += $"{number} 1\n{updated.Length:D10} 00000 n \n";
            updated += $"{number} 0 obj\n{body}\nendobj\n";
        }
        var trailer =
            $"trailer\n<</Size {nextNumber}/Root {catalog} 0 R/ID[<01><02>]/Prev {LastNumber(text, "startxref")}>>\n";
        return Encoding.Latin1.GetBytes($"{updated}{table}{trailer}startxref\n{updated.Length}\n%%EOF\n");
    }
}
