using System.Text.RegularExpressions;
using System.Xml;
using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Excel;

/// <param name="Day">which parts of a date it shows; null: it shows no date</param>
/// <param name="Format">the number of its format</param>
internal readonly record struct XlsxStyle(KnownPart? Day, byte Indent, ushort Format);

/// <summary>For each style of a workbook: whether it shows a number as a date, the number's format, and how far it indents text.</summary>
internal sealed partial class XlsxStyles
{
    private readonly List<XlsxStyle> styles = [];
    private readonly Dictionary<int, string> formats = [];

    public XlsxStyle this[int style] => style >= 0 && style < styles.Count ? styles[style] : default;

    /// <summary>
    /// Returns a style's number format. A workbook stores the code of each custom format, but only the id of a built-in
    /// one.
    /// </summary>
    public string? FormatOf(XlsxStyle style) =>
        formats.GetValueOrDefault(style.Format)
        ?? style.Format switch
        {
            1 => "0",
            2 => "0.00",
            3 or 37 or 38 => "#,##0",
            4 or 39 or 40 => "#,##0.00",
            9 => "0%",
            10 => "0.00%",
            _ => null,
        };

    public static XlsxStyles Read(XmlReader xml)
    {
        var result = new XlsxStyles();
        var formats = result.formats;
        var isInCellStyles = false;
        while (xml.Read())
        {
            if (xml.NodeType == XmlNodeType.EndElement && xml.LocalName == "cellXfs")
                break;
            if (xml.NodeType != XmlNodeType.Element)
                continue;
            if (xml.LocalName == "numFmt")
                formats[Number(xml, "numFmtId")] = xml.GetAttribute("formatCode") ?? "";
            else if (xml.LocalName == "cellXfs")
                isInCellStyles = true;
            else if (isInCellStyles && xml.LocalName == "xf")
            {
                var format = Number(xml, "numFmtId");
                var day = formats.TryGetValue(format, out var code) ? DatePartOf(code) : DatePartOfBuiltIn(format);
                result.styles.Add(new(day, Indent: 0, (ushort)Math.Clamp(format, 0, ushort.MaxValue)));
            }
            else if (isInCellStyles && xml.LocalName == "alignment" && result.styles.Count > 0)
                result.styles[^1] = result.styles[^1] with { Indent = (byte)Math.Clamp(Number(xml, "indent"), 0, 250) };
        }
        return result;
    }

    /// <summary>Returns which parts of a date a format shows. Null if it is not a date format.</summary>
    internal static KnownPart? DatePartOf(string format)
    {
        var bare = WithoutLiterals(format);
        if (
            bare.Contains("general", StringComparison.Ordinal)
            || bare.Contains('0', StringComparison.Ordinal)
            || bare.Contains('#', StringComparison.Ordinal)
        )
            return null;
        return bare.Contains('d', StringComparison.Ordinal) ? KnownPart.Day
            : !bare.Contains('y', StringComparison.Ordinal) ? null
            : bare.Contains('m', StringComparison.Ordinal) ? KnownPart.Month
            : KnownPart.Year;
    }

    /// <summary>The part of a format for positive numbers, in lower case, without its words, colours and spacing.</summary>
    internal static string WithoutLiterals(string format) =>
        Literal().Replace(format.Split(';')[0], "").ToLowerInvariant();

    private static KnownPart? DatePartOfBuiltIn(int format) =>
        format switch
        {
            17 => KnownPart.Month,
            >= 14 and <= 16 or 22 or >= 27 and <= 31 or 36 or >= 50 and <= 58 => KnownPart.Day,
            _ => null,
        };

    private static int Number(XmlReader xml, string attribute) =>
        int.TryParse(xml.GetAttribute(attribute), NumberStyles.Integer, CultureInfo.InvariantCulture, out var number)
            ? number
            : 0;

    [GeneratedRegex(
        """
            "[^"]*"|\[[^\]]*\]|\\.|_.|\*.
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Literal();
}
