using System.Text.RegularExpressions;

namespace Procedures.Steps;

/// <summary>Reads days and ranges as a notice writes them: "30/4, 1-2/9" or "từ ngày 25/1 đến hết ngày 31/1/2028".</summary>
public static partial class TypedDays
{
    /// <summary>A longer range is a typing mistake.</summary>
    private const int MaxDaysInRange = 31;

    /// <summary>Returns every day that the text names; null if a part of it cannot be read.</summary>
    /// <param name="year">the year for days that are written without one</param>
    public static ImmutableSortedSet<DateOnly>? Read(string? text, int year)
    {
        var days = ImmutableSortedSet.CreateBuilder<DateOnly>();
        var plain = Fillers().Replace(text ?? "", "");
        foreach (var part in Separators().Split(plain).Where(part => !string.IsNullOrWhiteSpace(part)))
        {
            if (RangeOf(part.Trim().TrimEnd('.'), year) is not var (first, last))
                return null;
            var length = last.DayNumber - first.DayNumber + 1;
            if (length is < 1 or > MaxDaysInRange)
                return null;
            days.UnionWith(Enumerable.Range(0, length).Select(first.AddDays));
        }
        return days.ToImmutable();
    }

    private static (DateOnly First, DateOnly Last)? RangeOf(string text, int year)
    {
        if (DayOf(text, year) is { } day)
            return (day, day);
        // a hyphen may also be inside a date, so each one is tried
        foreach (Match dash in Dashes().Matches(text))
        {
            if (DayOf(text[(dash.Index + dash.Length)..].Trim(), year) is not { } last)
                continue;
            var start = text[..dash.Index].Trim();
            if ((DayOf(start, year) ?? TypedDay.Read($"{start}/{last.Month}/{last.Year}")) is { } first)
                return (first, last);
        }
        return null;
    }

    private static DateOnly? DayOf(string text, int year) =>
        TypedDay.Read(text) ?? "/-.".Max(separator => TypedDay.Read($"{text}{separator}{year}"));

    [GeneratedRegex(
        @"\b(từ|hết|ngày|from|chủ nhật|thứ (hai|ba|tư|năm|sáu|bảy))\b,?",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Fillers();

    [GeneratedRegex(@"[,;\n]|\bvà\b|\band\b")]
    private static partial Regex Separators();

    [GeneratedRegex(@"[-–—]|\bđến\b|\bto\b")]
    private static partial Regex Dashes();
}
