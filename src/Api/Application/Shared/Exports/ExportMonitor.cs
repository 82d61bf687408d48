using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Shared.Exports;

/// <summary>What one person has exported from the register in one day.</summary>
/// <param name="People">the total over all of that person's lists</param>
public sealed record DailyExportTotal(PersonId Person, string Name, DateOnly Day, int People, int Lists);

/// <summary>Adds up the people in the lists that each person exports in a day. Administrators are alerted above <see cref="AlertThreshold"/>.</summary>
[Singleton]
public sealed class ExportMonitor(ExportLogStore exports, ReferenceDataCache referenceData)
{
    public const int AlertThreshold = 20_000;

    /// <summary>Lists those who exported too many people, the latest day first.</summary>
    public async Task<IReadOnlyList<DailyExportTotal>> AboveThresholdSinceAsync(
        DateOnly since,
        CancellationToken cancel = default
    )
    {
        var logged = await exports.SinceAsync(since, cancel);
        return
        [
            .. logged
                .GroupBy(export => (export.By, export.Day))
                .Select(group => new DailyExportTotal(
                    group.Key.By,
                    group.Last().ByName,
                    group.Key.Day,
                    People: group.Sum(export => export.People),
                    Lists: group.Count()
                ))
                .Where(day => day.People > AlertThreshold)
                .OrderByDescending(day => day.Day)
                .ThenBy(day => day.Name, StringComparer.Ordinal),
        ];
    }

    /// <summary>
    /// Returns the working day before today. Administrators may not yet have seen the exports since that day.
    /// </summary>
    public DateOnly LastWorkingDay(DateOnly today) =>
        referenceData.Current.Calendars.Province.LastWorkingDayOnOrBefore(today.AddDays(-1));
}
