using Procedures.Api.Storage.Rules;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Meetings;

/// <summary>The months and quarters in which cells must hold a meeting.</summary>
public static class MeetingPeriods
{
    private const string EntryGraceRule = "recurring.entry-grace";

    /// <param name="months">1: a month; 3: a quarter</param>
    public static Period GetPeriod(DateOnly start, int months) =>
        new(
            months == 1
                ? start.ToString("yyyy-MM", CultureInfo.InvariantCulture)
                : string.Create(CultureInfo.InvariantCulture, $"{start:yyyy}-Q{(start.Month + 2) / 3}"),
            start,
            start.AddMonths(months).AddDays(-1)
        );

    /// <summary>Checks whether the period's last day and its grace days for entry have passed.</summary>
    public static bool IsOver(Period period, ReferenceData referenceData, DateOnly today) =>
        referenceData.Calendars.Province.AddWorkingDays(
            period.End,
            referenceData.Rules.GetValue(EntryGraceRule, period.End, referenceData.Province).Duration.Duration.Amount
        ) < today;
}
