using System.Text.RegularExpressions;
using System.Xml;
using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>For each style of a workbook: whether it shows a number as a date, and how far it indents text.</summary>
internal sealed partial class XlsxStyles
{
    private readonly List<(KnownPart? Day, byte Indent)> styles = [];

    public (KnownPart? Day, byte Indent) this[int style] =>
        style >= 0 && style < styles.Count ? styles[style] : default;

    public static XlsxStyles Read(XmlReader xml)
    {
        var read = new XlsxStyles();
        var formats = new Dictionary<int, string>();
        var ofCells = false;
        while (xml.Read())
        {
            if (xml.NodeType == XmlNodeType.EndElement && xml.LocalName == "cellXfs")
                break;
            if (xml.NodeType != XmlNodeType.Element)
                continue;
            if (xml.LocalName == "numFmt")
                formats[Number(xml, "numFmtId")] = xml.GetAttribute("formatCode") ?? "";
            else if (xml.LocalName == "cellXfs")
                ofCells = true;
            else if (ofCells && xml.LocalName == "xf")
            {
                var format = Number(xml, "numFmtId");
                read.styles.Add((formats.TryGetValue(format, out var code) ? Shown(code) : BuiltIn(format), 0));
            }
            else if (ofCells && xml.LocalName == "alignment" && read.styles.Count > 0)
                read.styles[^1] = (read.styles[^1].Day, (byte)Math.Clamp(Number(xml, "indent"), 0, 250));
        }
        return read;
    }

    /// <summary>Returns which parts of a date a format shows. Null if it is not a date format.</summary>
    internal static KnownPart? Shown(string format)
    {
        var bare = Literal().Replace(format.Split(';')[0], "").ToLowerInvariant();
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

    private static KnownPart? BuiltIn(int format) =>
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
