using System.Text.RegularExpressions;

namespace Procedures;

/// <summary>Why a typed text is not read as a number.</summary>
public enum NumberProblem
{
    /// <summary>It has letters or other signs, or no digits.</summary>
    NotANumber,

    /// <summary>Its separators do not form groups of three digits: 2.00.000.</summary>
    WrongGroups,

    /// <summary>A separator could mark thousands or decimals: 1500.000.</summary>
    Unclear,

    /// <summary>It has decimals where a whole number is asked for.</summary>
    NotWhole,
}

/// <summary>
/// The one reader of numbers that a person typed or pasted. Browsers have the same reader (<c>typedNumber.ts</c>). Both are tested
/// against <c>tests/Examples/numbers.json</c>.
/// </summary>
public static partial class TypedNumber
{
    private const int GroupLength = 3;

    /// <summary>
    /// Returns null for a text that is not a number, or that could be two different numbers. "500,000" is half a
    /// million in English.
    /// In Vietnamese it could also be 500, so it is not read.
    /// </summary>
    /// <param name="isWhole">the number has no decimals, so it reads the same in both languages</param>
    public static decimal? Read(string typed, Language language, bool isWhole = false) =>
        Parse(typed, language, isWhole).Number;

    /// <summary>Reads a whole number that is not negative. Returns null for any other text.</summary>
    public static int? ReadCount(string? typed) =>
        Read(typed ?? "", Language.Vietnamese, isWhole: true) is >= 0 and <= int.MaxValue and var count
            ? (int)count
            : null;

    /// <summary>Says why <see cref="Read"/> returns null. Returns null if the text is read.</summary>
    public static NumberProblem? ProblemOf(string typed, Language language, bool isWhole = false) =>
        Parse(typed, language, isWhole).Problem;

    /// <summary>Names the cause and shows what to type. The message follows a field's label, so it begins in lower case.</summary>
    public static Text Explain(NumberProblem problem, bool isWhole) =>
        problem switch
        {
            NumberProblem.NotANumber => new("cần một số.", "enter a number."),
            NumberProblem.WrongGroups => new(
                "sau mỗi dấu ngăn hàng nghìn phải có đúng ba chữ số. Đề nghị ghi như 2.500.000 hoặc 2500000.",
                "each thousands separator must be followed by three digits. Write it like 2,500,000 or 2500000."
            ),
            NumberProblem.Unclear => isWhole ? UnclearWholeMessage : UnclearMessage,
            NumberProblem.NotWhole => new("cần một số nguyên, ví dụ 14.", "enter a whole number, e.g. 14."),
        };

    /// <summary>The message for a text that could be two different numbers.</summary>
    public static Text UnclearMessage { get; } =
        new(
            "chưa rõ là số nào, vì dấu có thể ngăn hàng nghìn hoặc phần thập phân. Đề nghị ghi như 2.500.000 hoặc 2,5.",
            "the number is not clear, because its separator could mark thousands or decimals. Write it like 2,500,000 or 2.5."
        );

    private static readonly Text UnclearWholeMessage = new(
        "chưa rõ là số nào, vì dấu có thể ngăn hàng nghìn hoặc phần thập phân. Đề nghị ghi như 2.500.000 hoặc 2500000.",
        "the number is not clear, because its separator could mark thousands or decimals. Write it like 2,500,000 or 2500000."
    );

    private static (decimal? Number, NumberProblem? Problem) Parse(string typed, Language language, bool isWhole)
    {
        var text = Spelling.NormalizeDigits(typed);
        var found = Parts().Match(text);
        if (!found.Success)
            return (null, SeparatedDigits().IsMatch(text) ? NumberProblem.WrongGroups : NumberProblem.NotANumber);
        var whole = string.Concat(found.Groups["whole"].Value.Where(char.IsAsciiDigit));
        if (ProblemIn(found, whole, language, isWhole) is { } problem)
            return (null, problem);

        const NumberStyles Plain = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;
        var sign = found.Groups["minus"].Success ? "-" : "";
        var digits = $"{sign}{whole}.{found.Groups["decimals"].Value}";
        return decimal.TryParse(digits, Plain, CultureInfo.InvariantCulture, out var number)
            ? (number, null)
            : (null, NumberProblem.NotANumber);
    }

    private static NumberProblem? ProblemIn(Match found, string whole, Language language, bool isWhole)
    {
        var groupSign = found.Groups["group"].Value;
        var decimals = found.Groups["decimals"].Value;
        if (decimals.Length == 0)
        {
            var couldBeDecimals = !isWhole && groupSign is "." or "," && found.Groups["thousand"].Captures.Count == 1;
            var isForeignSign = groupSign != language.NumberFormat().NumberGroupSeparator;
            return couldBeDecimals && isForeignSign ? NumberProblem.Unclear : null;
        }
        if (groupSign == found.Groups["point"].Value)
            return NumberProblem.WrongGroups;
        // 1500.000 may be a million and a half that lacks its first separator
        if (decimals.Length % GroupLength == 0 && !IsZero(whole))
            return NumberProblem.Unclear;
        if (!isWhole)
            return null;
        if (!IsZero(decimals))
            return NumberProblem.NotWhole;
        // accounts write 1,500.00, but 500.00 may be half a million that lacks a zero
        return groupSign.Length > 0 && decimals.Length < GroupLength ? null : NumberProblem.Unclear;
    }

    private static bool IsZero(string digits) => !digits.AsSpan().ContainsAnyExcept('0');

    [GeneratedRegex(
        @"^[-+−]?[0-9]+([.,\s][0-9]+)+\s*(đ|₫|đồng|dong|vnd|vnđ)?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex SeparatedDigits();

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
