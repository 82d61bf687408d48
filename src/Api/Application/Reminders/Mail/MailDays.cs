using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>Formats dates for emails.</summary>
internal static class MailDays
{
    /// <summary>"thứ Sáu 03/04/2026", "Friday 3 April 2026".</summary>
    public static string Describe(this DateOnly day, Language language) =>
        language switch
        {
            Language.Vietnamese => $"{DisplayFormat.Weekdays[(int)day.DayOfWeek]} {day.Print()}",
            Language.English => day.ToString("dddd d MMMM yyyy", CultureInfo.InvariantCulture),
        };
}
