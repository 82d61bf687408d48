using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Application.Exports;

/// <summary>What somebody has taken of the register in one day.</summary>
/// <param name="People">in all his lists together</param>
public sealed record TakenInADay(PersonId Person, string Name, DateOnly Day, int People, int Lists);

/// <summary>Sums up how many people the lists name that somebody takes in a day: administrators are told of more than <see cref="Many"/>.</summary>
public sealed class TakenPeople
{
    public const int Many = 20_000;

    private static readonly Statement Since = new("select acted_by, acted_by_name, at, people from administration_acts where people is not null and at >= $1 order by at", Long);

    private readonly IStore store;
    private readonly ReferenceDataCache register;

    internal TakenPeople(IStore store, ReferenceDataCache register) => (this.store, this.register) = (store, register);

    /// <summary>Who took too many, the latest day first.</summary>
    public async Task<IReadOnlyList<TakenInADay>> ManySinceAsync(DateOnly since, CancellationToken cancel = default)
    {
        var taken = new List<TakenInADay>();
        await store.ReadAsync(cancel, new Query(Since.With(Instant.StartOf(since)), row => taken.Add(new(row.PersonOrNull(0) ?? default, row.Text(1), row.Instant(2).Day, row.Int(3), 1))));
        return [.. taken.GroupBy(one => (one.Person, one.Day)).Select(day => day.Last() with { People = day.Sum(one => one.People), Lists = day.Count() }).Where(day => day.People > Many).OrderByDescending(day => day.Day).ThenBy(day => day.Name, StringComparer.Ordinal)];
    }

    /// <summary>The working day before: who works today has not seen yet what came after it.</summary>
    public DateOnly LastWorkingDay(DateOnly today) => register.Current.Calendars.Province.LastWorkingDayOnOrBefore(today.AddDays(-1));
}
