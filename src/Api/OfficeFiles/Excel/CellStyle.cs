namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>How a cell looks. The font is always Times New Roman.</summary>
public sealed record CellStyle
{
    /// <summary>Excel's code of a number format; "@" is text.</summary>
    public string Format { get; init; } = "General";
    public int Size { get; init; } = 11;
    public bool Bold { get; init; }
    public bool Italic { get; init; }

    /// <summary>The background, as RRGGBB.</summary>
    public string? Fill { get; init; }
    public bool HasBorder { get; init; }
    public string Horizontal { get; init; } = "general";
    public string Vertical { get; init; } = "bottom";
    public bool Wraps { get; init; }
    public int Indent { get; init; }

    /// <summary>
    /// Excel's quote prefix. Without it, a text that begins like a formula becomes a formula when the cell is next
    /// edited.
    /// </summary>
    internal bool IsQuoted { get; init; }
}

/// <summary>Writes the styles of a workbook. A style has its own font and fill, so that all three have the same position in their lists.</summary>
internal static class StyleSheet
{
    private const int FirstCustomFormatId = 164;

    /// <summary>Excel reserves the first two fills.</summary>
    private static readonly string[] ReservedFills = ["none", "gray125"];
    private static readonly Dictionary<string, int> BuiltInFormats = new() { ["General"] = 0, ["@"] = 49 };

    public static string Build(IReadOnlyList<CellStyle> styles)
    {
        var formats = styles.Select(style => style.Format).Except(BuiltInFormats.Keys).ToList();
        var codes = formats.Select(
            (code, i) => $"<numFmt numFmtId='{FirstCustomFormatId + i}' formatCode='{Workbook.EscapeXml(code)}'/>"
        );
        var fills = ReservedFills.Select(pattern => $"<fill><patternFill patternType='{pattern}'/></fill>");
        var box = "<border><left style='thin'/><right style='thin'/><top style='thin'/><bottom style='thin'/></border>";
        return $"""
            <styleSheet xmlns="{Workbook.Namespace}">
            {List("numFmts", codes)}
            {List("fonts", styles.Select(Font))}
            {List("fills", fills.Concat(styles.Select(Fill)))}
            {List("borders", ["<border/>", box])}
            <cellStyleXfs count="1"><xf numFmtId="0" fontId="0"/></cellStyleXfs>
            {List("cellXfs", styles.Select(Cell))}
            </styleSheet>
            """;

        string Cell(CellStyle style, int position)
        {
            var format = BuiltInFormats.GetValueOrDefault(
                style.Format,
                FirstCustomFormatId + formats.IndexOf(style.Format)
            );
            var fill = style.Fill is null ? 0 : ReservedFills.Length + position;
            return $"""
                <xf numFmtId="{format}" fontId="{position}" fillId="{fill}" borderId="{Bit(style.HasBorder)}"
                 quotePrefix="{Bit(
                    style.IsQuoted
                )}" applyNumberFormat="1" applyFont="1" applyFill="1" applyBorder="1" applyAlignment="1">
                <alignment horizontal="{style.Horizontal}" vertical="{style.Vertical}" wrapText="{Bit(
                    style.Wraps
                )}" indent="{style.Indent}"/>
                </xf>
                """;
        }
    }

    private static string List(string name, IEnumerable<string> items) =>
        items.ToList() is { Count: > 0 } all ? $"<{name} count='{all.Count}'>{string.Concat(all)}</{name}>" : "";

    private static string Font(CellStyle style) =>
        $"<font>{(style.Bold ? "<b/>" : "")}{(style.Italic ? "<i/>" : "")}<sz val='{style.Size}'/><name val='Times New Roman'/></font>";

    private static string Fill(CellStyle style) =>
        $"<fill><patternFill patternType='solid'><fgColor rgb='FF{style.Fill ?? "FFFFFF"}'/></patternFill></fill>";

    private static int Bit(bool flag) => flag ? 1 : 0;
}
