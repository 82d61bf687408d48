using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;

namespace Procedures.Api.Application.Reminders.Timers;

/// <summary>Finds the next instant at which a moving clock has something to do.</summary>
[Singleton]
internal sealed class ClockStops(
    CaseClock clock,
    DueDeadlineStore deadlines,
    Rerouting rerouting,
    DailyOpenings openings,
    MorningMails mornings,
    IEnumerable<IScheduledWork> jobs
)
{
    /// <summary>Null: nothing is due until <paramref name="to"/>.</summary>
    public async Task<Instant?> NextAsync(Instant to, CancellationToken cancel)
    {
        var stops = new List<Instant>
        {
            await rerouting.NextAsync(cancel) ?? clock.Now,
            await openings.NextRunAsync(cancel) ?? clock.Now,
            await mornings.NextAsync(cancel) ?? clock.Now,
        };
        foreach (var job in jobs)
            if (await job.NextAsync(clock.Now, cancel) is { } stop)
                stops.Add(stop);
        var nextJobRun = stops.Min();
        if (nextJobRun > to)
            return await deadlines.NextAsync(to, cancel);
        return await deadlines.NextAsync(nextJobRun, cancel) ?? nextJobRun;
    }
}
