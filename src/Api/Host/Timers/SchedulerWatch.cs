using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Database;
using Quartz;

namespace Procedures.Api.Host.Timers;

/// <summary>
/// Quartz waits for a time of day, so setting the system clock back by an hour stops every job for an hour. This
/// service uses elapsed time instead. It reschedules triggers that are too far ahead or have failed, and records when
/// any host last fired one.
/// </summary>
internal sealed class SchedulerWatch(ISchedulerFactory schedulers, TimeProvider time, ILogger<SchedulerWatch> log)
    : BackgroundWork
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    /// <summary>The clocks of several hosts differ a little.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(30);

    private readonly Dictionary<TriggerKey, DateTimeOffset> lastFired = [];
    private long lastTick = time.GetTimestamp();

    public TimeSpan SinceLastTick => time.GetElapsedTime(Interlocked.Read(ref lastTick));

    protected override async Task WorkAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(Interval);
        while (await timer.WaitForNextTickAsync(stopping))
        {
            try
            {
                await CheckAsync(stopping);
            }
            catch (Exception fault) when (fault is SchedulerException || DatabaseFaults.IsUnavailable(fault))
            {
                log.LogWarning(fault, "The triggers could not be checked.");
            }
        }
    }

    private async Task CheckAsync(CancellationToken cancel)
    {
        var scheduler = await schedulers.GetScheduler(cancel);
        var keys = await scheduler.GetTriggerKeys(GroupMatcher<TriggerKey>.AnyGroup(), cancel);
        var triggers = await scheduler.GetTriggers([.. keys], cancel);
        foreach (var trigger in triggers.OfType<ISimpleTrigger>())
        {
            RecordLastFired(trigger);
            var now = time.GetUtcNow();
            // after Quartz has failed to fire a trigger, it never fires that trigger again
            if (trigger.NextFireTimeUtc < now - Interval)
                await ResumeIfFailedAsync(scheduler, trigger.Key, cancel);
            if (trigger.NextFireTimeUtc > now + trigger.RepeatInterval + Tolerance)
            {
                log.LogWarning("The clock was set back. The trigger {Trigger} has been rescheduled.", trigger.Key.Name);
                await scheduler.RescheduleJob(trigger.Key, trigger.GetTriggerBuilder().StartAt(now).Build(), cancel);
            }
        }
    }

    private async Task ResumeIfFailedAsync(IScheduler scheduler, TriggerKey trigger, CancellationToken cancel)
    {
        if (await scheduler.GetTriggerState(trigger, cancel) != TriggerState.Error)
            return;
        log.LogWarning("The trigger {Trigger} failed and has been rescheduled.", trigger.Name);
        await scheduler.ResetTriggerFromErrorState(trigger, cancel);
    }

    private void RecordLastFired(ITrigger trigger)
    {
        if (trigger.PreviousFireTimeUtc is not { } fired || lastFired.GetValueOrDefault(trigger.Key) == fired)
            return;
        lastFired[trigger.Key] = fired;
        Interlocked.Exchange(ref lastTick, time.GetTimestamp());
    }
}
