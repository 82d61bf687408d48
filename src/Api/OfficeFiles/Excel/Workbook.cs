using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;

namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>Streams an Excel file, one sheet after the other. It holds no rows in memory, so the whole province takes a second.</summary>
public sealed partial class Workbook(Stream output) : IDisposable
{
    public const string ContentType = SheetTypes + ".sheet";

    internal const string Namespace = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    private const int BufferLength = 16_384;
    private const string SheetTypes = "application/vnd.openxmlformats-officedocument.spreadsheetml";
    private const string Relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private const string Package = "http://schemas.openxmlformats.org/package/2006";

    private readonly ZipArchive zip = new(output, ZipArchiveMode.Create, leaveOpen: true);
    private readonly List<CellStyle> styles = [new()];
    private readonly List<Worksheet> sheets = [];

    /// <summary>Begins a sheet, and ends the one before it.</summary>
    public Worksheet Add(string name, SheetSetup setup)
    {
        sheets.LastOrDefault()?.End();
        var part = BeginPart($"xl/worksheets/sheet{sheets.Count + 1}.xml");
        sheets.Add(new Worksheet(this, part, ValidSheetName(name), setup));
        return sheets[^1];
    }

    /// <summary>Returns the index by which cells refer to a style. A new style is added first.</summary>
    public int StyleIndexOf(CellStyle style)
    {
        if (!styles.Contains(style))
            styles.Add(style);
        return styles.IndexOf(style);
    }

    internal int QuotedStyleIndexOf(int style) => StyleIndexOf(styles[style] with { IsQuoted = true });

    /// <summary>Completes the workbook; without it the file cannot be opened.</summary>
    public void Dispose()
    {
        sheets[^1].End();
        var tabs = ForSheets(
            (sheet, n) => $"""<sheet name="{EscapeXml(sheet.Name)}" sheetId="{n}" r:id="sheet{n}"/>"""
        );
        var names = ForSheets((sheet, n) => sheet.DefinedNames(n - 1));
        WritePart(
            "xl/workbook.xml",
            $"""<workbook xmlns="{Namespace}" xmlns:r="{Relations}"><sheets>{tabs}</sheets><definedNames>{names}</definedNames></workbook>"""
        );
        WritePart("xl/styles.xml", StyleSheet.Build(styles));

        var toSheets = ForSheets((_, n) => Relation($"sheet{n}", "worksheet", $"worksheets/sheet{n}.xml"));
        WriteRelations("xl/_rels/workbook.xml.rels", toSheets + Relation("styles", "styles", "styles.xml"));
        WriteRelations("_rels/.rels", Relation("book", "officeDocument", "xl/workbook.xml"));

        var sheetTypes = ForSheets((_, n) => ContentTypeOverride($"worksheets/sheet{n}", "worksheet"));
        WritePart(
            "[Content_Types].xml",
            $"""
            <Types xmlns="{Package}/content-types">
            <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
            <Default Extension="xml" ContentType="application/xml"/>
            {ContentTypeOverride("workbook", "sheet.main")}{sheetTypes}{ContentTypeOverride("styles", "styles")}
            </Types>
            """
        );
        zip.Dispose();
    }

    internal static string EscapeXml(string text) => System.Security.SecurityElement.Escape(text);

    private string ForSheets(Func<Worksheet, int, string> xml) =>
        string.Concat(sheets.Select((sheet, i) => xml(sheet, i + 1)));

    private static string Relation(string id, string type, string target) =>
        $"""<Relationship Id="{id}" Type="{Relations}/{type}" Target="{target}"/>""";

    private static string ContentTypeOverride(string part, string type) =>
        $"""<Override PartName="/xl/{part}.xml" ContentType="{SheetTypes}.{type}+xml"/>""";

    private void WriteRelations(string entry, string relations) =>
        WritePart(entry, $"""<Relationships xmlns="{Package}/relationships">{relations}</Relationships>""");

    private void WritePart(string entry, string xml)
    {
        using var part = BeginPart(entry);
        part.Write(xml);
    }

    private StreamWriter BeginPart(string entry)
    {
        var bytes = zip.CreateEntry(entry, CompressionLevel.Fastest).Open();
        var part = new StreamWriter(bytes, new UTF8Encoding(false), BufferLength);
        part.Write("""<?xml version="1.0" encoding="UTF-8" standalone="yes"?>""");
        return part;
    }

    /// <summary>Excel refuses a name that is empty, too long, or begins or ends with an apostrophe.</summary>
    private static string ValidSheetName(string name)
    {
        const int MaxNameLength = 31;
        var allowed = Spelling.Truncate(ForbiddenInSheetName().Replace(name, " "), MaxNameLength).Trim(' ', '\'');
        return allowed.Length > 0 ? allowed : "Danh sách";
    }

    [GeneratedRegex(@"[\[\]:*?/\\\p{C}]", RegexOptions.CultureInvariant)]
    private static partial Regex ForbiddenInSheetName();
}
