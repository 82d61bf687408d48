namespace Procedures.Api.Application.Shared;

/// <summary>Formats dates, times and weekdays.</summary>
public static class DisplayFormat
{
    private static readonly TimeSpan VietnamOffset = TimeSpan.FromHours(7);

    public static string Timestamp(DateTimeOffset at) =>
        at.ToOffset(VietnamOffset).ToString("HH:mm dd/MM/yyyy", CultureInfo.InvariantCulture);

    /// <summary>Formats a time for a sentence: "08:01 on 05/01/2026".</summary>
    public static string Timestamp(DateTimeOffset at, Language language) =>
        Timestamp(at).Replace(" ", language.Say(" ", " on "), StringComparison.Ordinal);

    /// <summary>"Đã lưu nháp 14:05". For another day, the date is added.</summary>
    public static string DraftSaved(DateTimeOffset at, Language language, DateOnly? today = null)
    {
        var moment = at.ToOffset(VietnamOffset);
        var when =
            today is { } day && DateOnly.FromDateTime(moment.DateTime) != day
                ? $"{moment:HH:mm, dd/MM}"
                : $"{moment:HH:mm}";
        return language == Language.English ? $"Draft saved {when}" : $"Đã lưu nháp {when}";
    }

    /// <summary>Formats a day for a sentence: "thứ Hai 05/01".</summary>
    public static string Day(DateOnly date, Language language) =>
        language == Language.English
            ? date.ToString("dddd dd/MM", CultureInfo.GetCultureInfo("en-GB"))
            : $"{Weekdays[(int)date.DayOfWeek]} {date:dd/MM}";

    internal static readonly string[] Weekdays =
    [
        "Chủ nhật",
        "thứ Hai",
        "thứ Ba",
        "thứ Tư",
        "thứ Năm",
        "thứ Sáu",
        "thứ Bảy",
    ];
}
