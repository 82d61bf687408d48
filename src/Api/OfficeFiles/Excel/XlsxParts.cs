using System.IO.Compression;
using System.Xml;
using Procedures.Api.OfficeFiles.Imports;

namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>Finds the parts of a workbook as its relationships name them. Their names and case vary between programs.</summary>
internal static class XlsxParts
{
    private const string UsualWorkbook = "xl/workbook.xml";
    private const int MaxInMemoryBytes = 50_000_000;

    /// <summary>Opens a part whose content stays in memory: the list of sheets, the relationships, the styles.</summary>
    public static XmlReader OpenSmallPart(ZipArchiveEntry part) =>
        part.Length > MaxInMemoryBytes
            ? throw new UnreadableException(ReadRefusals.LayoutTooLarge)
            : BoundedXml.Open(part);

    public static ZipArchiveEntry? Find(ZipArchive zip, string name) =>
        zip.GetEntry(name)
        ?? zip.Entries.FirstOrDefault(entry =>
            entry.FullName.Replace('\\', '/').Equals(name, StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>The name of the main part; null when the file is not an XML workbook.</summary>
    public static string? Workbook(ZipArchive zip)
    {
        if (Find(zip, UsualWorkbook) is not null)
            return UsualWorkbook;
        var main = Relationships(zip, "").FirstOrDefault(link => link.Is("officeDocument"));
        // a text document has a main part too, but no sheets
        var isWorkbook = main is not null && Relationships(zip, main.Target).Any(link => link.Is("worksheet"));
        return isWorkbook && main!.Target.EndsWith(".xml", StringComparison.OrdinalIgnoreCase) ? main.Target : null;
    }

    /// <param name="part">empty: the package itself</param>
    public static List<XlsxRelationship> Relationships(ZipArchive zip, string part)
    {
        var folder = part[..(part.LastIndexOf('/') + 1)];
        var links = new List<XlsxRelationship>();
        if (Find(zip, $"{folder}_rels/{part[folder.Length..]}.rels") is not { } entry)
            return links;
        using var xml = OpenSmallPart(entry);
        while (xml.Read())
        {
            if (xml is not { NodeType: XmlNodeType.Element, LocalName: "Relationship" })
                continue;
            var target = xml.GetAttribute("Target") ?? "";
            var name = target.StartsWith('/') ? target[1..] : folder + target;
            links.Add(new(xml.GetAttribute("Id") ?? "", xml.GetAttribute("Type") ?? "", name));
        }
        return links;
    }
}

/// <param name="Target">the name of the part in the zip</param>
internal sealed record XlsxRelationship(string Id, string Type, string Target)
{
    public bool Is(string kind) => Type.EndsWith($"/{kind}", StringComparison.Ordinal);
}
