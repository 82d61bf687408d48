using System.IO.Compression;
using System.Text.RegularExpressions;
using System.Xml;
using Procedures.Api.OfficeFiles.Imports;

namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>
/// Reads an Excel workbook directly as a zip of XML files. It keeps only the texts in memory. ExcelDataReader takes 1.7 times as long for a
/// province's list with its merged cells, and has no limit on the size of a tag or a text.
/// </summary>
internal sealed partial class XlsxFile : TableFile
{
    private const int MaxMerges = 3_000_000;
    private const int DaysFrom1900To1904 = 1462;

    private readonly string path;
    private readonly List<(SheetName Name, string Entry)> sheets = [];
    private readonly Dictionary<int, List<MergedRange>> merges = [];
    private readonly Dictionary<int, string> headers = [];
    private readonly XlsxStrings strings = new();
    private readonly XlsxStyles styles = new();
    private readonly bool usesDatesFrom1904;

    public XlsxFile(string path)
    {
        this.path = path;
        using var zip = ZipFile.OpenRead(path);
        // an entry's stream never returns more than its declared length
        if (zip.Entries.Sum(entry => entry.Length) > ListFiles.MaxUnpacked)
            throw new UnreadableException(ReadRefusals.TooLargeUnpacked);
        var workbook = XlsxParts.Workbook(zip) ?? throw new UnreadableException(ReadRefusals.NoTable);
        var links = XlsxParts.Relationships(zip, workbook);
        var targets = links
            .Where(link => link.Is("worksheet"))
            .DistinctBy(link => link.Id)
            .ToDictionary(link => link.Id, link => link.Target);
        var stylesPart = links.Find(link => link.Is("styles"))?.Target ?? "xl/styles.xml";
        var stringsPart = links.Find(link => link.Is("sharedStrings"))?.Target ?? "xl/sharedStrings.xml";
        using (var xml = XlsxParts.OpenSmallPart(RequirePart(zip, workbook)))
            while (xml.Read())
                if (xml is { NodeType: XmlNodeType.Element, LocalName: "workbookPr" })
                    usesDatesFrom1904 = xml.GetAttribute("date1904") is "1" or "true";
                else if (
                    xml is { NodeType: XmlNodeType.Element, LocalName: "sheet" }
                    && targets.TryGetValue(ReadRelationshipId(xml), out var entry)
                )
                    sheets.Add(
                        (
                            new SheetName(
                                xml.GetAttribute("name") ?? "",
                                xml.GetAttribute("state") is "hidden" or "veryHidden"
                            ),
                            entry
                        )
                    );
        if (XlsxParts.Find(zip, stylesPart) is not null)
            using (var xml = XlsxParts.OpenSmallPart(RequirePart(zip, stylesPart)))
                styles = XlsxStyles.Read(xml);
        if (XlsxParts.Find(zip, stringsPart) is not null)
            using (var xml = BoundedXml.Open(RequirePart(zip, stringsPart)))
                strings = XlsxStrings.Read(xml);
        Sheets = [.. sheets.Select(sheet => sheet.Name)];
    }

    public override IReadOnlyList<SheetName> Sheets { get; }

    public override IReadOnlyList<MergedRange> Merges(int sheet) => merges.GetValueOrDefault(sheet) ?? [];

    public override string PageHeader(int sheet) => headers.GetValueOrDefault(sheet) ?? "";

    public override IEnumerable<TableFileRow> Rows(int sheet)
    {
        using var zip = ZipFile.OpenRead(path);
        using var xml = BoundedXml.Open(RequirePart(zip, sheets[sheet].Entry));
        var row = new TableFileRow();
        var text = new XmlText();
        var sheetMerges = new List<MergedRange>();
        var header = "";
        var number = 0;
        while (xml.Read())
        {
            if (xml.NodeType != XmlNodeType.Element)
                continue;
            if (xml.LocalName == "row")
            {
                number = int.TryParse(
                    xml.GetAttribute("r"),
                    NumberStyles.None,
                    CultureInfo.InvariantCulture,
                    out var stated
                )
                    ? stated
                    : number + 1;
                row.Begin(number, xml.GetAttribute("hidden") is "1" or "true" || xml.GetAttribute("ht") == "0");
                if (!xml.IsEmptyElement)
                    ReadCells(xml, row, text);
                if (row.Width > 0)
                    yield return row;
            }
            else if (xml.LocalName == "mergeCell" && ParseMerge(xml.GetAttribute("ref")) is { } merge)
                sheetMerges.Add(merge);
            else if (xml.LocalName is "oddHeader" or "firstHeader")
                headers[sheet] = header = $"{header} {text.Read(xml)}";
            if (sheetMerges.Count > MaxMerges)
                throw new UnreadableException(ReadRefusals.TooManyMerges);
            if (header.Length > XmlText.MaxLength)
                throw new UnreadableException(ReadRefusals.TextTooLong);
        }
        merges[sheet] = sheetMerges;
    }

    private void ReadCells(XmlReader xml, TableFileRow row, XmlText text)
    {
        var depth = xml.Depth;
        var next = 0;
        while (xml.Read() && xml.Depth > depth)
        {
            if (xml.NodeType != XmlNodeType.Element || xml.LocalName != "c")
                continue;
            var column = next;
            var type = 'n';
            var style = -1;
            while (xml.MoveToNextAttribute())
                if (xml.LocalName == "r")
                    column = ColumnOf(xml.Value);
                else if (xml.LocalName == "s")
                    style = int.TryParse(xml.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var known)
                        ? known
                        : -1;
                else if (xml.LocalName == "t")
                    // s: shared string, str: text result of a formula, inlineStr, e: error, b: boolean, d: date as text
                    type =
                        xml.Value is "str" or "inlineStr" or "d" ? 't'
                        : xml.Value is "s" or "e" or "b" ? xml.Value[0]
                        : 'n';
            xml.MoveToElement();
            next = column + 1;
            if (!xml.IsEmptyElement)
                row.Set(column, ReadCell(xml, type, styles[style], text));
        }
    }

    private Cell ReadCell(XmlReader xml, char type, XlsxStyle style, XmlText text)
    {
        var depth = xml.Depth;
        var cell = default(Cell);
        while (xml.Read() && xml.Depth > depth)
        {
            if (xml.NodeType != XmlNodeType.Element || xml.LocalName is not ("v" or "is"))
                continue;
            var raw = text.Read(xml);
            if (raw.IsWhiteSpace())
                continue;
            if (type == 's')
                cell =
                    int.TryParse(raw, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                    && strings[number] is var shared
                    && !string.IsNullOrWhiteSpace(shared)
                        ? new Cell(CellKind.Text, Unescape(shared), Indent: style.Indent)
                        : default;
            else if (type == 'e')
                cell = new Cell(CellKind.Error, raw.ToString());
            else if (
                type != 'n'
                || !double.TryParse(raw, NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
            )
                cell = new Cell(CellKind.Text, Unescape(raw.ToString()), Indent: style.Indent);
            else if (style.Day is { } shown)
                cell = new Cell(
                    CellKind.Day,
                    raw.ToString(),
                    value + (usesDatesFrom1904 ? DaysFrom1900To1904 : 0),
                    shown
                );
            else
                cell = new Cell(CellKind.Number, WithoutExponent(raw, value), value, Indent: style.Indent)
                {
                    Format = styles.FormatOf(style),
                };
        }
        return cell;
    }

    // 9.9066900001E10 is how some programs write 99066900001
    private static string WithoutExponent(ReadOnlySpan<char> raw, double value) =>
        raw.ContainsAny('E', 'e') && Math.Abs(value) < 1e15
            ? ((decimal)value).ToString(CultureInfo.InvariantCulture)
            : raw.ToString();

    /// <summary>Decodes the character codes that Excel writes for characters that XML does not allow.</summary>
    private static string Unescape(string text) =>
        text.Contains("_x", StringComparison.Ordinal)
            ? CharacterCode()
                .Replace(text, letter =>
                    (
                        (char)int.Parse(letter.Groups[1].Value, NumberStyles.HexNumber, CultureInfo.InvariantCulture)
                    ).ToString()
                )
            : text;

    [GeneratedRegex("_x([0-9A-Fa-f]{4})_", RegexOptions.CultureInvariant)]
    private static partial Regex CharacterCode();

    private static ZipArchiveEntry RequirePart(ZipArchive zip, string name) =>
        XlsxParts.Find(zip, name) ?? throw new UnreadableException(ReadRefusals.Damaged);

    private static string ReadRelationshipId(XmlReader xml)
    {
        var id = "";
        while (xml.MoveToNextAttribute())
            if (xml.LocalName == "id")
                id = xml.Value;
        xml.MoveToElement();
        return id;
    }

    /// <summary>"AB12" is column 27.</summary>
    internal static int ColumnOf(ReadOnlySpan<char> reference)
    {
        var column = 0;
        foreach (var letter in reference)
        {
            if (letter is < 'A' or > 'Z')
                break;
            column = Math.Min(column * 26 + letter - 'A' + 1, 1_000_000);
        }
        return column - 1;
    }

    /// <summary>Column 27 is "AB".</summary>
    internal static string ColumnLetters(int column) =>
        column < 26 ? ((char)('A' + column)).ToString() : ColumnLetters(column / 26 - 1) + (char)('A' + column % 26);

    private static MergedRange? ParseMerge(string? reference)
    {
        if (reference?.Split(':') is not [var from, var to] || Row(from) is not { } first || Row(to) is not { } last)
            return null;
        return new MergedRange(first, ColumnOf(from), last, ColumnOf(to));

        static int? Row(string cell) =>
            int.TryParse(
                cell.TrimStart([.. "ABCDEFGHIJKLMNOPQRSTUVWXYZ"]),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var row
            )
                ? row
                : null;
    }
}
