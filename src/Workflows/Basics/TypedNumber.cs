using System.Text.RegularExpressions;

namespace Procedures;

/// <summary>
/// Reads a number as a person typed or pasted it. The designer has the same reader (<c>model/typedNumber.ts</c>). Both are tested against
/// <c>tests/Examples/numbers.json</c>.
/// </summary>
public static partial class TypedNumber
{
    /// <summary>
    /// Returns null for a text that is no number, or that could be two different numbers. "500,000" is half a million in English.
    /// In Vietnamese it could also be 500, so it is not read.
    /// </summary>
    /// <param name="isWhole">the number has no decimals, so a separator before three digits always groups thousands</param>
    public static decimal? Read(string typed, Language language, bool isWhole = false)
    {
        var found = Parts().Match(Spelling.Figures(typed));
        if (!found.Success)
            return null;
        var groupSign = found.Groups["group"].Value;
        var decimalSign = found.Groups["point"].Value;
        if (groupSign.Length > 0 && groupSign == decimalSign)
            return null;
        var couldBeDecimals =
            groupSign is "." or "," && decimalSign == "" && found.Groups["thousand"].Captures.Count == 1;
        if (couldBeDecimals && !isWhole && groupSign != language.NumberFormat().NumberGroupSeparator)
            return null;
        var sign = found.Groups["minus"].Success ? "-" : "";
        var whole = string.Concat(found.Groups["whole"].Value.Where(char.IsAsciiDigit));
        const NumberStyles Plain = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;
        var digits = $"{sign}{whole}.{found.Groups["decimals"].Value}";
        return decimal.TryParse(digits, Plain, CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    /// <summary>The message for a text that was not read.</summary>
    public static Text Advice { get; } =
        new(
            "chưa rõ là số nào. Đề nghị ghi như 2.500.000 hoặc 2,5.",
            "the number is not clear. Write it like 2,500,000 or 2.5."
        );

    [GeneratedRegex(
        """
            ^(\+|(?<minus>[-−]))?
            (?<whole>[1-9][0-9]{0,2}(?<group>[.,\s])(?<thousand>[0-9]{3})(\k<group>(?<thousand>[0-9]{3}))* | [0-9]+ | (?=[.,]))
            ((?<point>[.,])(?<decimals>[0-9]+))?
            \s*(đ|₫|đồng|dong|vnd|vnđ)?$
            """,
        RegexOptions.IgnorePatternWhitespace
            | RegexOptions.ExplicitCapture
            | RegexOptions.IgnoreCase
            | RegexOptions.CultureInvariant
    )]
    private static partial Regex Parts();
}
