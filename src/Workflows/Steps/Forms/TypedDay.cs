using System.Text.RegularExpressions;

namespace Procedures.Steps;

/// <summary>
/// Reads a day as people type it: 5/1/2026, 05.01.2026, 05012026 (for a phone keypad without a slash), or 2026-01-05 as it is stored. The
/// year has four digits.
/// </summary>
public static partial class TypedDay
{
    private static readonly string[] Formats =
    [
        "d/M/yyyy",
        "ddMMyyyy",
        "d-M-yyyy",
        "d.M.yyyy",
        "d M yyyy",
        "yyyy-MM-dd",
    ];

    /// <summary>The product records no date outside these years. Any other year is a typing mistake.</summary>
    internal const int FirstYear = 1900,
        LastYear = 2200;

    /// <summary>Returns the day, or null for invalid text: 31/2/2026, 10/3/1896, "hôm qua".</summary>
    public static DateOnly? Read(string? text) =>
        DateOnly.TryParseExact(
            Spelling.NormalizeDigits(text),
            Formats,
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var day
        ) && day.Year is >= FirstYear and <= LastYear
            ? day
            : null;

    /// <summary>
    /// Explains why a text is not a day: the date does not exist, the year is implausible or too short, or the format is wrong.
    /// </summary>
    public static Text ExplainError(string? text)
    {
        var match = Parts().Match(Spelling.NormalizeDigits(text));
        int Part(string name) =>
            int.Parse(match.Groups[name].ValueSpan, NumberStyles.None, CultureInfo.InvariantCulture);
        if (!match.Success || Part("d") is < 1 or > 31 || Part("m") is < 1 or > 12)
            return new("cần một ngày, ví dụ 05/02/2026.", "enter a date, e.g. 05/02/2026.");
        var year = match.Groups["y"].Value;
        if (year.Length < 4)
            return new("năm cần đủ bốn chữ số, ví dụ 05/02/2026.", "enter a four-digit year, e.g. 05/02/2026.");
        if (Part("y") is < FirstYear or > LastYear)
            return new($"năm {year} không đúng, đề nghị kiểm tra lại.", $"{year} is not a valid year.");
        return new(
            $"ngày {Part("d"):00}/{Part("m"):00}/{year} không có trong lịch.",
            $"{Part("d"):00}/{Part("m"):00}/{year} is not a valid date."
        );
    }

    [GeneratedRegex(
        @"^(?<d>[0-9]{1,2})[-/. ](?<m>[0-9]{1,2})[-/. ](?<y>[0-9]{2}|[0-9]{4})$|^(?<d>[0-9]{2})(?<m>[0-9]{2})(?<y>[0-9]{4})$|^(?<y>[0-9]{4})-(?<m>[0-9]{2})-(?<d>[0-9]{2})$",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Parts();
}
