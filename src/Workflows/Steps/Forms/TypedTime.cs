using System.Globalization;
using System.Text.RegularExpressions;

namespace Procedures.Steps;

/// <summary>A time of day as people write it on an invitation: "19:30", "19h30", "19 giờ 30", "7 giờ 30 tối", "7h sáng".</summary>
public static partial class TypedTime
{
    /// <returns>null: no time, or one that only people understand ("sau giờ làm việc")</returns>
    public static TimeOnly? Read(string? text)
    {
        if (Spelling.Figures(text) is not { } typedText || Form().Match(typedText) is not { Success: true } found)
            return null;
        var hour = int.Parse(found.Groups["hour"].ValueSpan, CultureInfo.InvariantCulture);
        var minute = found.Groups["minute"] is { Success: true, ValueSpan: var typed }
            ? int.Parse(typed, CultureInfo.InvariantCulture)
            : 0;
        if (hour < 12 && found.Groups["late"].Success)
            hour += 12;
        return hour > 23 || minute > 59 ? null : new TimeOnly(hour, minute);
    }

    [GeneratedRegex(
        @"^\s*(?<hour>[0-9]{1,2})\s*(?:[:hg.]|giờ)\s*(?<minute>[0-9]{2})?\s*(?:phút)?\s*(?:sáng|(?<late>chiều|tối))?\s*$",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex Form();
}
