using System.Text;
using System.Xml;
using PdfSharp.Pdf;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>
/// Saves a PDF as PDF/A-2b, the format for archives. PDFsharp's own switch claims PDF/A-1a, which needs tags that our files do not have.
/// </summary>
internal static class ArchiveFormat
{
    private const string ColourProfile = "PdfSharp.Resources.sRGB2014.icc";

    private static ReadOnlySpan<byte> ConformanceClaim =>
        """<rdf:Description rdf:about="" xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/">"""u8
        + "<pdfaid:part>2</pdfaid:part><pdfaid:conformance>B</pdfaid:conformance>"u8;

    public static void Save(PdfDocument file, string title, Stream to)
    {
        file.Info.Title = FitForXml(title);
        AddColourProfile(file);
        using var saved = new MemoryStream();
        file.Save(saved, closeStream: false);
        var bytes = saved.GetBuffer().AsSpan(0, (int)saved.Length);
        WriteClaim(bytes);
        to.Write(bytes);
    }

    /// <summary>PDFsharp copies the title into the file's XML without escaping it. So the special characters become full-width ones.</summary>
    private static string FitForXml(string title)
    {
        var allowed = title.EnumerateRunes().Where(sign => !sign.IsBmp || XmlConvert.IsXmlChar((char)sign.Value));
        return new StringBuilder()
            .AppendJoin("", allowed)
            .Replace('&', '＆')
            .Replace('<', '＜')
            .Replace('>', '＞')
            .ToString();
    }

    /// <summary>Embeds the sRGB profile. PDF/A requires a file to define its colours, even black and grey.</summary>
    private static void AddColourProfile(PdfDocument file)
    {
        using var resource = typeof(PdfDocument).Assembly.GetManifestResourceStream(ColourProfile)!;
        var colours = new byte[resource.Length];
        resource.ReadExactly(colours);
        var profile = new PdfDictionary(file);
        profile.CreateStream(colours);
        profile.Elements.SetInteger("/N", 3);
        file.Internals.AddObject(profile);

        var intent = new PdfDictionary(file);
        intent.Elements.SetName("/Type", "/OutputIntent");
        intent.Elements.SetName("/S", "/GTS_PDFA1");
        intent.Elements.SetString("/OutputConditionIdentifier", "sRGB");
        intent.Elements.SetReference("/DestOutputProfile", profile);
        file.Internals.Catalog.Elements["/OutputIntents"] = new PdfArray(file, intent);
    }

    /// <summary>
    /// PDFsharp writes the metadata while it saves, and lets nobody add to it. So the claim takes the place of two random ids there, which
    /// nothing needs. Spaces fill the rest, so that no object of the file moves.
    /// </summary>
    private static void WriteClaim(Span<byte> file)
    {
        var rest = file[file.LastIndexOf("""<rdf:Description rdf:about="" xmlns:xmpMM="""u8)..];
        var ids = rest[..rest.IndexOf("</rdf:Description>"u8)];
        ids.Fill((byte)' ');
        ConformanceClaim.CopyTo(ids);
    }
}
