using System.Text.RegularExpressions;

namespace Procedures.Steps;

/// <summary>
/// A time of day as people write it on an invitation: "19:30", "19h30", "19 giờ 30", "7 giờ 30 tối", "7h sáng". For a
/// range such as "19h30 - 21h00", it reads the start.
/// </summary>
public static partial class TypedTime
{
    /// <returns>null: no time, or one that only people understand ("sau giờ làm việc")</returns>
    public static TimeOnly? Read(string? text)
    {
        if (
            Spelling.NormalizeDigits(text) is not { } typedText
            || TimePattern().Match(typedText) is not { Success: true } match
        )
            return null;
        var hour = int.Parse(match.Groups["hour"].ValueSpan, CultureInfo.InvariantCulture);
        var minute = match.Groups["minute"] is { Success: true, ValueSpan: var typed }
            ? int.Parse(typed, CultureInfo.InvariantCulture)
            : 0;
        if (hour < 12 && IsAfterNoon(match, hour))
            hour += 12;
        return hour > 23 || minute > 59 ? null : new TimeOnly(hour, minute);
    }

    /// <summary>In "7h - 9h tối", the part of the day applies to both times. In "10h - 2h chiều", it applies only to the end.</summary>
    private static bool IsAfterNoon(Match match, int hour)
    {
        var half = match.Groups["half"];
        if (half.Success)
            return !IsMorning(half);
        var endHalf = match.Groups["endHalf"];
        if (!endHalf.Success || IsMorning(endHalf))
            return false;
        return hour <= int.Parse(match.Groups["endHour"].ValueSpan, CultureInfo.InvariantCulture) % 12;
    }

    private static bool IsMorning(Group half) => half.Value.Equals("sáng", StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(
        @"^\s*(?:từ|lúc)?\s*(?<hour>[0-9]{1,2})\s*(?:[:hg.]|giờ)\s*(?<minute>[0-9]{2})?\s*(?:phút)?\s*(?<half>sáng|chiều|tối)?"
            + @"\s*(?:(?:[-–—]|đến)\s*(?<endHour>[0-9]{1,2})\s*(?:[:hg.]|giờ)\s*(?:[0-9]{2})?\s*(?:phút)?\s*(?<endHalf>sáng|chiều|tối)?\s*)?$",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex TimePattern();
}
