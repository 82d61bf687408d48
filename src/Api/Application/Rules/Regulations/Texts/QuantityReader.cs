using System.Text.RegularExpressions;

namespace Procedures.Api.Application.Rules.Regulations.Texts;

/// <summary>Finds times, ages, shares and counts in a Vietnamese text, in figures or in words. Dates are not quantities.</summary>
public static partial class QuantityReader
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase
        | RegexOptions.CultureInvariant
        | RegexOptions.IgnorePatternWhitespace
        | RegexOptions.ExplicitCapture;

    private const int DaysInWeek = 7;

    private const string Digit = "(?:một|hai|ba|bốn|năm|sáu|bảy|bẩy|tám|chín)";
    private const string LastDigit = "(?:một|mốt|hai|ba|bốn|tư|lăm|nhăm|sáu|bảy|bẩy|tám|chín)";
    private const string Tens = $@"(?:(?:mười|{Digit}\ mươi)(?:\ {LastDigit})?)";
    private const string Hundreds = $@"(?:{Digit}\ trăm(?:\ (?:linh|lẻ)\ (?:{Digit}|tư)|\ {Tens})?)";
    private const string InWords = $"(?:{Hundreds}|{Tens}|{Digit})";
    private const string Number = $"(?:[0-9]{{1,3}}|{InWords})";

    private const string People =
        @"đảng\ viên|(?:chi\ |cấp\ |đảng\ )?(?:ủy|uỷ)\ viên|thành\ viên|người|đồng\ chí|đại\ biểu";
    private const string Unit = $@"ngày\ làm\ việc|ngày|tuần|tháng|năm|tuổi(?!\ đảng)|lần|kỳ|{People}";

    private static readonly string[] Digits = ["", "một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín"];

    public static ImmutableArray<StatedQuantity> Read(string text)
    {
        var found = ImmutableArray.CreateBuilder<StatedQuantity>();
        foreach (Match match in Pattern().Matches(text))
            if (QuantityOf(match, text) is { Amount: > 0 } quantity)
                found.Add(new(quantity, match.Index, match.Length));
        return found.ToImmutable();
    }

    private static Quantity? QuantityOf(Match match, string text)
    {
        if (Group("half") is not null)
            return Share(1, 2);
        if (Group("percent") is { } percent)
            return Share(NumberOf(percent), Quantity.Percent);
        if (Group("part") is { } part)
            return Share(NumberOf(part), NumberOf(Group("whole")!));
        if (Group("ordinal") is { } ordinal)
            return new(QuantityUnit.Times, NumberOf(ordinal));
        return Group("amount") is { } amount ? ParseAmount(amount, Group("unit")!) : null;

        string? Group(string name) =>
            match.Groups[name] is { Success: true } group ? group.Value.ToLowerInvariant() : null;

        Quantity? Share(int numerator, int denominator) =>
            numerator <= denominator ? new(QuantityUnit.Share, numerator, denominator, IsStrict(match, text)) : null;
    }

    private static Quantity? ParseAmount(string amount, string unit)
    {
        var number = NumberOf(amount);
        return unit switch
        {
            "ngày làm việc" => new(QuantityUnit.WorkingDays, number),
            "ngày" => new(QuantityUnit.Days, number),
            "tuần" => new(QuantityUnit.Days, number * DaysInWeek),
            "tháng" => new(QuantityUnit.Months, number),
            "năm" => new(QuantityUnit.Years, number),
            "tuổi" => new(QuantityUnit.Age, number),
            "lần" or "kỳ" => new(QuantityUnit.Times, number),
            // "một đảng viên" is "a member"
            _ => amount == "một" ? null : new(QuantityUnit.People, number),
        };
    }

    private static bool? IsStrict(Match share, string text)
    {
        var before = Comparison().Match(text, share.Index);
        if (before.Groups["more"].Success)
            return true;
        var after = text.AsSpan(share.Index + share.Length);
        return before.Groups["least"].Success || after.StartsWith(" trở lên", StringComparison.Ordinal) ? false : null;
    }

    private static int NumberOf(string written)
    {
        if (int.TryParse(written, CultureInfo.InvariantCulture, out var number))
            return number;
        var (sum, digit) = (0, 0);
        foreach (var word in written.Split(' '))
            (sum, digit) = word switch
            {
                "trăm" => (sum + 100 * digit, 0),
                "mươi" => (sum + 10 * digit, 0),
                "mười" => (sum + 10, 0),
                "linh" or "lẻ" => (sum, 0),
                "mốt" or "nhất" => (sum, 1),
                "tư" => (sum, 4),
                "lăm" or "nhăm" => (sum, 5),
                "bẩy" => (sum, 7),
                _ => (sum, Array.IndexOf(Digits, word)),
            };
        return sum + digit;
    }

    // The first two alternatives only skip dates. "năm" is both "five" and "year".
    [GeneratedRegex(
        $$"""
            (?<![\p{L}0-9/]|[0-9][.,])
            (?: (?:ngày\ [0-9]{1,2}\ )?tháng\ [0-9]{1,2}\ năm\ [0-9]{4} | ngày\ [0-9]{1,2}(?:\ tháng\ [0-9]{1,2}|/[0-9]{1,2})
              | (?:hằng|hàng|mỗi|số|các|tháng,?)\ năm
              | (?<half>(?:một\ )?nửa(?!\ (?:ngày|tháng|năm|nhiệm|đầu|cuối))|(?<=quá\ )bán)
              | (?<percent>{{Number}})(?:\ ?%|\ phần\ trăm)
              | (?<part>{{Digit}})\ phần\ (?<whole>mười|tư|{{Digit}})
              | (?<part>[1-9])/(?<whole>10|[2-9])(?![/-])
              | lần\ thứ\ (?<ordinal>[1-9]|nhất|tư|{{Digit}})
              | (?<amount>{{Number}})(?:\ \((?:{{Number}})\))?\ (?<unit>{{Unit}})
              | (?<amount>{{Number}})(?=\ ?(?:đến|-|–)\ ?{{Number}}\ (?<unit>{{Unit}}))
            )
            (?![\p{L}0-9])
            """,
        Options
    )]
    private static partial Regex Pattern();

    [GeneratedRegex(
        @"(?: (?<more>(?<!không\ (?:được\ )?)(?:trên|hơn|quá)) | (?<least>ít\ nhất(?:\ là)?|tối\ thiểu|từ|đủ) )\ \G",
        Options | RegexOptions.RightToLeft
    )]
    private static partial Regex Comparison();
}
