using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Reminders.Timers;

namespace Procedures.Api.Application.Reminders.Timers;

/// <summary>
/// Stores a nightly hash (the anchor) of all entries up to midnight. It waits an hour, so that any step begun before midnight has been written. The
/// anchor also goes into the log, which is kept outside the database.
/// </summary>
[Singleton]
public sealed class DailyAnchor(AnchorStore anchors, ScheduleStore schedules, ILogger<DailyAnchor> log)
{
    internal const string ScheduleName = "daily-anchor";
    private static readonly TimeSpan Delay = TimeSpan.FromHours(1);

    /// <summary>Returns the time of the next run. Null before the first run, which is due at once.</summary>
    public Task<Instant?> NextAsync(CancellationToken cancel = default) => schedules.NextDueAsync(ScheduleName, cancel);

    /// <summary>Stores the anchor if it is due. It also covers any missed nights.</summary>
    public async Task RunDueAsync(Instant now, CancellationToken cancel = default)
    {
        var due = await NextAsync(cancel);
        if (due > now)
            return;
        var midnight = Instant.StartOf((now + -Delay).Day);
        if (await anchors.SealAsync(midnight, cancel) is { } anchor)
            // the number of entries is not logged, because it would reveal that restricted entries exist
            log.LogInformation("Anchor of {Day:yyyy-MM-dd}: {Code}", anchor.Day, anchor.Code);
        var next = Instant.StartOf(midnight.Day.AddDays(1)) + Delay;
        if (due is { } lastDue)
            await schedules.MoveAsync(ScheduleName, lastDue, next, cancel);
        else
            await schedules.AddAsync(ScheduleName, next, cancel);
    }
}
