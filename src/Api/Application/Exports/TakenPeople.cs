using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Exports;

/// <summary>What somebody has taken of the register in one day.</summary>
/// <param name="People">in all his lists together</param>
public sealed record TakenInADay(PersonId Person, string Name, DateOnly Day, int People, int Lists);

/// <summary>Sums up how many people the lists name that somebody takes in a day: administrators are told of more than <see cref="Many"/>.</summary>
public sealed class TakenPeople(ExportLogStore exports, ReferenceDataCache referenceData)
{
    public const int Many = 20_000;

    /// <summary>Who took too many, the latest day first.</summary>
    public async Task<IReadOnlyList<TakenInADay>> ManySinceAsync(DateOnly since, CancellationToken cancel = default)
    {
        var taken = (await exports.SinceAsync(since, cancel)).Select(export => new TakenInADay(
            export.By,
            export.ByName,
            export.Day,
            export.People,
            1
        ));
        return
        [
            .. taken
                .GroupBy(otherTaken => (otherTaken.Person, otherTaken.Day))
                .Select(day =>
                    day.Last() with
                    {
                        People = day.Sum(otherTaken => otherTaken.People),
                        Lists = day.Count(),
                    }
                )
                .Where(day => day.People > Many)
                .OrderByDescending(day => day.Day)
                .ThenBy(day => day.Name, StringComparer.Ordinal),
        ];
    }

    /// <summary>The working day before: who works today has not seen yet what came after it.</summary>
    public DateOnly LastWorkingDay(DateOnly today) =>
        referenceData.Current.Calendars.Province.LastWorkingDayOnOrBefore(today.AddDays(-1));
}
