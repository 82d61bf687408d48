using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Reminders.Timers;

/// <param name="Day">the first day on which no cell counts the member</param>
public sealed record Uncounted(PersonId Person, string Name, DateOnly Day);

/// <summary>
/// Checks every night that each member is counted by exactly one cell on each day. Steps, manual actions and imports refuse changes that
/// would break this. Administrators see any violation that is still found.
/// </summary>
[Singleton]
public sealed class NightlyCount(
    MemberHistoryStore histories,
    ReferenceDataCache referenceData,
    ScheduleStore schedules,
    SettingStore settings,
    ILogger<NightlyCount> log
)
{
    internal const string ScheduleName = "nightly-count";
    private const string ResultSetting = "uncounted";
    private const int MaxStored = 100;
    private static readonly TimeSpan RunTime = TimeSpan.FromHours(2);

    /// <summary>Returns what the last nightly run found, at most a hundred people.</summary>
    public async Task<ImmutableArray<Uncounted>> LastResultAsync(CancellationToken cancel = default) =>
        await settings.GetAsync(ResultSetting, cancel) is { } json
            ? JsonSerializer.Deserialize<ImmutableArray<Uncounted>>(json, CaseJson.Options)
            : [];

    /// <summary>Runs the check if it is due.</summary>
    public async Task RunDueAsync(Instant now, CancellationToken cancel = default)
    {
        var due = await schedules.NextDueAsync(ScheduleName, cancel);
        if (due > now)
            return;
        var found = await RunAsync(now, cancel);
        if (!found.IsEmpty)
            log.LogError(
                "{Count} members are not counted in any cell on at least one date. The first is person "
                    + "{Person} on {Day:yyyy-MM-dd}.",
                found.Length,
                found[0].Person,
                found[0].Day
            );
        await settings.SetAsync(
            ResultSetting,
            JsonSerializer.Serialize(found.Take(MaxStored), CaseJson.Options),
            cancel
        );
        var tonight = Instant.StartOf(now.Day) + RunTime;
        var next = now < tonight ? tonight : Instant.StartOf(now.Day.AddDays(1)) + RunTime;
        if (due is { } lastDue)
            await schedules.MoveAsync(ScheduleName, lastDue, next, cancel);
        else
            await schedules.AddAsync(ScheduleName, next, cancel);
    }

    internal async Task<ImmutableArray<Uncounted>> RunAsync(Instant now, CancellationToken cancel = default)
    {
        var directory = (await referenceData.RefreshAsync(cancel)).Directory;
        var found = ImmutableArray.CreateBuilder<Uncounted>();
        await histories.ForEachAsync(
            history =>
            {
                if (Counted.FirstDayWithoutCell(history, directory, now) is { } day)
                    found.Add(new(history[0].Person, "", day));
            },
            cancel
        );
        for (var index = 0; index < found.Count; index++)
            found[index] = found[index] with { Name = await histories.NameAsync(found[index].Person, cancel) };
        return found.ToImmutable();
    }
}
