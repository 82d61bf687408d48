using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml;

namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>
/// Streams a workbook of one sheet, row by row. The whole province takes a second.
/// The header is frozen, has a filter and repeats on each printed page. The paper is A4 landscape.
/// Text that begins like a formula is marked as text, or Excel would turn it into a formula at the next edit.
/// </summary>
public sealed partial class SheetWriter : IDisposable
{
    public const string ContentType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private const int LongestText = 32_767,
        AsText = 1,
        QuotedText = 2,
        Header = 4,
        Title = 5,
        BrokenText = 7,
        BrokenQuotedText = 8;

    /// <summary>Columns of this width wrap long texts, so that they are printed in full.</summary>
    private const double Wide = 40;

    /// <summary>The maximum number of rows in an Excel sheet.</summary>
    public const int MostRows = 1_048_576;

    private readonly ZipArchive zip;
    private readonly XmlWriter sheet;
    private readonly string name;
    private readonly int width,
        headerRow;
    private readonly bool[] breaks;
    private readonly string[] letters;
    private readonly char[] beginning = new char[128];
    private int row;

    /// <param name="above">the lines above the header: title, filter, who exported it and when</param>
    public SheetWriter(Stream to, string name, IReadOnlyList<SheetColumn> columns, params IReadOnlyList<string> above)
    {
        zip = new ZipArchive(to, ZipArchiveMode.Create, leaveOpen: true);
        this.name = Allowed(name);
        (width, headerRow, breaks) = (
            columns.Count,
            above.Count + 1,
            [.. columns.Select(column => column.Width >= Wide)]
        );
        letters = [.. columns.Select((_, column) => XlsxBook.Letters(column))];
        sheet = XmlWriter.Create(
            zip.CreateEntry("xl/worksheets/sheet1.xml", CompressionLevel.Fastest).Open(),
            new XmlWriterSettings { Encoding = new UTF8Encoding(false), CloseOutput = true }
        );
        sheet.WriteStartElement("worksheet", "http://schemas.openxmlformats.org/spreadsheetml/2006/main");
        sheet.WriteRaw("""<sheetPr><pageSetUpPr fitToPage="1"/></sheetPr><sheetViews><sheetView workbookViewId="0">""");
        sheet.WriteRaw(
            string.Create(
                CultureInfo.InvariantCulture,
                $"""<pane ySplit="{headerRow}" topLeftCell="A{headerRow + 1}" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews><cols>"""
            )
        );
        foreach (var (i, column) in columns.Index())
            sheet.WriteRaw(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"""<col min="{i + 1}" max="{i + 1}" width="{column.Width}" customWidth="1"/>"""
                )
            );
        sheet.WriteRaw("</cols>");
        sheet.WriteStartElement("sheetData");
        foreach (var line in above)
            Write([line], Title);
        Write([.. columns.Select(column => (SheetValue)column.Title)], Header);
    }

    public void Row(params ReadOnlySpan<SheetValue> values) => Write(values, null);

    private void Write(ReadOnlySpan<SheetValue> values, int? style)
    {
        row++;
        sheet.WriteStartElement("row");
        // the format allows a row without its number, but some readers need it
        sheet.WriteAttributeString("r", XmlConvert.ToString(row));
        for (var column = 0; column < values.Length; column++)
        {
            if (values[column].Excel is { } number)
            {
                Begin(column, (int)values[column].Style, "><v>");
                sheet.WriteString(number);
                sheet.WriteRaw("</v></c>");
            }
            else if (Clean(values[column].Text) is { Length: > 0 } text)
            {
                var quoted = text[0] is '=' or '+' or '-' or '@' or '\t' or '\r' or '\n';
                Begin(
                    column,
                    style
                        ?? (
                            column < width && breaks[column]
                                ? quoted
                                    ? BrokenQuotedText
                                    : BrokenText
                                : quoted
                                    ? QuotedText
                                    : AsText
                        ),
                    " t=\"inlineStr\"><is><t xml:space=\"preserve\">"
                );
                sheet.WriteString(text);
                sheet.WriteRaw("</t></is></c>");
            }
        }
        sheet.WriteEndElement();
    }

    /// <summary>Writes a cell's start tag as raw XML. There are millions of cells, so only their text goes through escaping.</summary>
    private void Begin(int column, int style, string inside)
    {
        beginning
            .AsSpan()
            .TryWrite(
                CultureInfo.InvariantCulture,
                $"<c r=\"{(column < width ? letters[column] : XlsxBook.Letters(column))}{row}\" s=\"{style}\"{inside}",
                out var length
            );
        sheet.WriteRaw(beginning, 0, length);
    }

    /// <summary>
    /// Removes characters that XML does not allow. Excel reads "_x0041_" as a character code, so such text is escaped to keep it as typed.
    /// </summary>
    private static string? Clean(string? text)
    {
        if (text is null)
            return null;
        if (text.Length > LongestText)
            text = text[..LongestText];
        if (text.AsSpan().ContainsAnyExceptInRange(' ', '\uD7FF') && text.Any(letter => !XmlConvert.IsXmlChar(letter)))
            text = string.Concat(
                text.EnumerateRunes().Where(rune => rune.Value >= 0x10000 || XmlConvert.IsXmlChar((char)rune.Value))
            );
        return text.Contains("_x", StringComparison.Ordinal) ? Escape().Replace(text, "_x005F_x$1_") : text;
    }

    /// <summary>Completes the workbook; without it the file cannot be opened.</summary>
    public void Dispose()
    {
        var (last, title) = (XlsxBook.Letters(width - 1), $"'{name.Replace("'", "''", StringComparison.Ordinal)}'");
        var table = string.Create(CultureInfo.InvariantCulture, $"A{headerRow}:{last}{row}");
        sheet.WriteEndElement();
        sheet.WriteRaw(
            $"""<autoFilter ref="{table}"/><pageMargins left="0.4" right="0.4" top="0.6" bottom="0.6" header="0.3" footer="0.3"/><pageSetup paperSize="9" orientation="landscape" fitToHeight="0"/>"""
        );
        sheet.WriteRaw("<headerFooter><oddFooter>&amp;C&amp;P/&amp;N</oddFooter></headerFooter>");
        sheet.WriteEndElement();
        sheet.Dispose();
        var names = string.Create(CultureInfo.InvariantCulture, $"{title}!${headerRow}:${headerRow}");
        var filter = string.Create(CultureInfo.InvariantCulture, $"{title}!$A${headerRow}:${last}${row}");
        Part(
            "xl/workbook.xml",
            $"""
            <workbook xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><sheets><sheet name="{Xml(
                name
            )}" sheetId="1" r:id="rId1"/></sheets><definedNames><definedName name="_xlnm._FilterDatabase" localSheetId="0" hidden="1">{Xml(
                filter
            )}</definedName><definedName name="_xlnm.Print_Titles" localSheetId="0">{Xml(
                names
            )}</definedName></definedNames></workbook>
            """
        );
        Part(
            "xl/_rels/workbook.xml.rels",
            """
            <Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet" Target="worksheets/sheet1.xml"/><Relationship Id="rId2" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/styles" Target="styles.xml"/></Relationships>
            """
        );
        Part(
            "_rels/.rels",
            """
            <Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="xl/workbook.xml"/></Relationships>
            """
        );
        Part(
            "[Content_Types].xml",
            $"""
            <Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/><Override PartName="/xl/workbook.xml" ContentType="{ContentType}.main+xml"/><Override PartName="/xl/worksheets/sheet1.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.worksheet+xml"/><Override PartName="/xl/styles.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.styles+xml"/></Types>
            """
        );
        // in the order of the constants above and of SheetStyle
        Part(
            "xl/styles.xml",
            """
            <styleSheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><numFmts count="2"><numFmt numFmtId="164" formatCode="dd/mm/yyyy"/><numFmt numFmtId="165" formatCode="dd/mm/yyyy\ hh:mm"/></numFmts><fonts count="2"><font><sz val="11"/><name val="Times New Roman"/></font><font><b/><sz val="11"/><name val="Times New Roman"/></font></fonts><fills count="3"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill><fill><patternFill patternType="solid"><fgColor rgb="FFEDEDED"/></patternFill></fill></fills><borders count="1"><border/></borders><cellStyleXfs count="1"><xf numFmtId="0" fontId="0"/></cellStyleXfs><cellXfs count="9"><xf numFmtId="0" fontId="0" applyAlignment="1"><alignment vertical="top"/></xf><xf numFmtId="49" fontId="0" applyNumberFormat="1" applyAlignment="1"><alignment vertical="top"/></xf><xf numFmtId="49" fontId="0" quotePrefix="1" applyNumberFormat="1" applyAlignment="1"><alignment vertical="top"/></xf><xf numFmtId="164" fontId="0" applyNumberFormat="1" applyAlignment="1"><alignment vertical="top"/></xf><xf numFmtId="49" fontId="1" fillId="2" applyFont="1" applyFill="1" applyAlignment="1"><alignment vertical="center" wrapText="1"/></xf><xf numFmtId="49" fontId="1" applyFont="1"/><xf numFmtId="165" fontId="0" applyNumberFormat="1" applyAlignment="1"><alignment vertical="top"/></xf><xf numFmtId="49" fontId="0" applyNumberFormat="1" applyAlignment="1"><alignment vertical="top" wrapText="1"/></xf><xf numFmtId="49" fontId="0" quotePrefix="1" applyNumberFormat="1" applyAlignment="1"><alignment vertical="top" wrapText="1"/></xf></cellXfs></styleSheet>
            """
        );
        zip.Dispose();
    }

    private void Part(string entry, string xml)
    {
        using var part = new StreamWriter(zip.CreateEntry(entry).Open(), new UTF8Encoding(false));
        part.Write("""<?xml version="1.0" encoding="UTF-8" standalone="yes"?>""");
        part.Write(xml);
    }

    /// <summary>Excel refuses a name that is empty, too long, or begins or ends with an apostrophe.</summary>
    private static string Allowed(string name)
    {
        const int LongestName = 31;
        var allowed = Spelling.Cut(SheetName().Replace(name, " "), LongestName).Trim(' ', '\'');
        return allowed.Length > 0 ? allowed : "Danh sách";
    }

    private static string Xml(string text) => System.Security.SecurityElement.Escape(text);

    [GeneratedRegex("_x([0-9A-Fa-f]{4})_", RegexOptions.CultureInvariant)]
    private static partial Regex Escape();

    [GeneratedRegex(@"[\[\]:*?/\\\p{C}]", RegexOptions.CultureInvariant)]
    private static partial Regex SheetName();
}
