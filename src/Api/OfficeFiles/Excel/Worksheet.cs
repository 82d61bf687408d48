using System.Text;
using System.Text.RegularExpressions;
using System.Xml;
using static System.FormattableString;

namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>The shape of a sheet. It is printed on A4, one page wide.</summary>
/// <param name="Widths">the widths of the columns, in characters</param>
/// <param name="HeaderRow">counted from 1; it is frozen, and repeats on each printed page</param>
public sealed record SheetSetup(IReadOnlyList<double> Widths, int HeaderRow)
{
    /// <summary>A list has a filter and is printed in landscape. A form is printed in portrait, with a margin for binding.</summary>
    public bool IsList { get; init; }
}

/// <summary>A sheet that is being written. Rows come from the top, and their cells from the left. Columns are counted from 0.</summary>
public sealed partial class Worksheet
{
    private const int MaxTextLength = 32_767;

    private readonly Workbook book;
    private readonly TextWriter xml;
    private readonly SheetSetup setup;
    private readonly string[] letters;
    private readonly char[] tagBuffer = new char[128];
    private readonly List<string> merged = [];
    private int row;

    internal Worksheet(Workbook book, TextWriter xml, string name, SheetSetup setup)
    {
        this.book = book;
        this.xml = xml;
        this.setup = setup;
        Name = name;
        letters = [.. setup.Widths.Select((_, column) => XlsxFile.ColumnLetters(column))];
        xml.Write($"""<worksheet xmlns="{Workbook.Namespace}">""");
        xml.Write("""<sheetPr><pageSetUpPr fitToPage="1"/></sheetPr><sheetViews><sheetView workbookViewId="0">""");
        xml.Write(
            $"""<pane ySplit="{setup.HeaderRow}" topLeftCell="A{setup.HeaderRow + 1}" activePane="bottomLeft" state="frozen"/>"""
        );
        xml.Write("""</sheetView></sheetViews><sheetFormatPr defaultRowHeight="15"/><cols>""");
        foreach (var (i, width) in setup.Widths.Index())
            xml.Write(Invariant($"""<col min="{i + 1}" max="{i + 1}" width="{width}" customWidth="1"/>"""));
        xml.Write("</cols><sheetData>");
    }

    internal string Name { get; }

    /// <param name="height">in points; null lets the row grow with its text</param>
    public void BeginRow(double? height = null)
    {
        if (row++ > 0)
            xml.Write("</row>");
        // the format allows a row without its number, but some readers need it
        xml.Write(Invariant($"<row r=\"{row}\""));
        xml.Write(height is null ? ">" : Invariant($" ht=\"{height}\" customHeight=\"1\">"));
    }

    /// <summary>Writes a cell. An empty one still shows its border and its background.</summary>
    public void Cell(int column, SheetValue value, int style)
    {
        if (value.NumberText is { } number)
            Write(column, style, "><v>", number, "</v></c>");
        else if (Clean(value.Text) is { Length: > 0 } text)
        {
            var looksLikeFormula = text[0] is '=' or '+' or '-' or '@' or '\t' or '\r' or '\n';
            var textStyle = looksLikeFormula ? book.QuotedStyleIndexOf(style) : style;
            Write(column, textStyle, " t=\"inlineStr\"><is><t xml:space=\"preserve\">", text, "</t></is></c>");
        }
        else
            Write(column, style, "/>", "", "");
    }

    /// <summary>Writes a formula with its result, for programs that do not calculate formulas.</summary>
    public void WriteFormula(int column, string formula, SheetValue result, int style)
    {
        var opening = result.NumberText is null ? " t=\"str\"><f>" : "><f>";
        Write(
            column,
            style,
            opening,
            formula,
            $"</f><v>{result.NumberText ?? Workbook.EscapeXml(result.Text ?? "")}</v></c>"
        );
    }

    public void Merge(int first, int last) => merged.Add($"<mergeCell ref=\"{Address(first)}:{Address(last)}\"/>");

    /// <summary>The address of a cell in the current row, such as C12.</summary>
    public string Address(int column) => $"{Letters(column)}{row}";

    internal void End()
    {
        xml.Write(row > 0 ? "</row></sheetData>" : "</sheetData>");
        if (setup.IsList)
            xml.Write($"""<autoFilter ref="A{setup.HeaderRow}:{letters[^1]}{row}"/>""");
        if (merged.Count > 0)
            xml.Write($"<mergeCells>{string.Concat(merged)}</mergeCells>");
        var (left, orientation) = setup.IsList ? ("0.4", "landscape") : ("0.8", "portrait");
        xml.Write($"""<pageMargins left="{left}" right="0.4" top="0.6" bottom="0.6" header="0.3" footer="0.3"/>""");
        xml.Write($"""<pageSetup paperSize="9" orientation="{orientation}" fitToHeight="0"/>""");
        xml.Write("<headerFooter><oddFooter>&amp;C&amp;P/&amp;N</oddFooter></headerFooter>");
        xml.Write("</worksheet>");
        xml.Dispose();
    }

    /// <summary>
    /// Returns the XML of this sheet's defined names: the row that each printed page repeats, and the range of the
    /// filter.
    /// </summary>
    internal string DefinedNames(int position)
    {
        var sheet = Workbook.EscapeXml($"'{Name.Replace("'", "''", StringComparison.Ordinal)}'");
        var header = setup.HeaderRow;
        var range = $"{sheet}!$A${header}:${letters[^1]}${row}";
        var filter =
            $"""<definedName name="_xlnm._FilterDatabase" localSheetId="{position}" hidden="1">{range}</definedName>""";
        var titles =
            $"""<definedName name="_xlnm.Print_Titles" localSheetId="{position}">{sheet}!${header}:${header}</definedName>""";
        return setup.IsList ? filter + titles : titles;
    }

    private string Letters(int column) => column < letters.Length ? letters[column] : XlsxFile.ColumnLetters(column);

    /// <summary>There are millions of cells, so the tags are written as text, and only the content is escaped.</summary>
    private void Write(int column, int style, string opening, string content, string closing)
    {
        tagBuffer
            .AsSpan()
            .TryWrite(
                CultureInfo.InvariantCulture,
                $"<c r=\"{Letters(column)}{row}\" s=\"{style}\"{opening}",
                out var length
            );
        xml.Write(tagBuffer, 0, length);
        xml.Write(Workbook.EscapeXml(content));
        xml.Write(closing);
    }

    /// <summary>
    /// Removes characters that XML does not allow. Excel reads "_x0041_" as a character code, so such text is escaped to keep it as typed.
    /// </summary>
    private static string? Clean(string? text)
    {
        if (text is null)
            return null;
        if (text.Length > MaxTextLength)
            text = text[..MaxTextLength];
        if (text.AsSpan().ContainsAnyExceptInRange(' ', '\uD7FF') && text.Any(letter => !XmlConvert.IsXmlChar(letter)))
            text = string.Concat(
                text.EnumerateRunes().Where(rune => rune.Value >= 0x10000 || XmlConvert.IsXmlChar((char)rune.Value))
            );
        return text.Contains("_x", StringComparison.Ordinal) ? CharacterCode().Replace(text, "_x005F_x$1_") : text;
    }

    [GeneratedRegex("_x([0-9A-Fa-f]{4})_", RegexOptions.CultureInvariant)]
    private static partial Regex CharacterCode();
}
