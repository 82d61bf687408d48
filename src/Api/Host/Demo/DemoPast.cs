using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Host.Demo;

/// <summary>
/// Generates the months before a demo's first day. The case clock moves day by day: due jobs run, and officials open cases and do their
/// steps. No row is written directly, so every history, deadline, reminder and email is as it would be in a real
/// office.
/// </summary>
/// <remarks>A setting stores the day reached. Each day depends only on the state of the cases, so a stopped host can resume.</remarks>
internal sealed class DemoPast(
    IDatabase database,
    CaseClock clock,
    SettingStore settings,
    ReferenceDataCache referenceData,
    DemoOfficials officials,
    DueWork due,
    IEnumerable<IScheduledWork> dailyJobs,
    OutboxSender outbox
)
{
    /// <summary>How many days before the demo's first day the past begins.</summary>
    public const int Days = 80;

    public static readonly TimeSpan Morning = TimeSpan.FromHours(8);
    public static readonly TimeSpan Evening = TimeSpan.FromHours(17);

    private const string Setting = "demo-past";
    private const string Finished = "whole";

    /// <summary>Marks the past as unfinished. Call it before the first data is written.</summary>
    public Task BeginAsync(CancellationToken cancel) => settings.SetAsync(Setting, "", cancel);

    /// <summary>Checks whether generating the past has started but has not reached the first day.</summary>
    public async Task<bool> IsUnfinishedAsync(CancellationToken cancel) =>
        await settings.GetAsync(Setting, cancel) is { } reached && reached != Finished;

    /// <summary>The day on which the past begins; no earlier than the demo's organisations.</summary>
    public DateOnly From => clock.FirstDay.AddDays(-Days) is var day && day > DemoTree.Founded ? day : DemoTree.Founded;

    /// <summary>Simulates the days from the last day reached to the day before the demo's first day.</summary>
    /// <param name="onDayStarted">called at the start of each day</param>
    /// <param name="withJobs">false: only the deadlines pass. The daily jobs of a whole province would take minutes</param>
    public async Task SimulateAsync(Action<DateOnly> onDayStarted, bool withJobs, CancellationToken cancel)
    {
        var firstDay = clock.FirstDay;
        var lastReached = Dates.ParseIsoOrNull(await settings.GetAsync(Setting, cancel));
        database.SkipDiskFlush(true);
        for (var day = lastReached ?? From; day < firstDay; day = day.AddDays(1))
        {
            onDayStarted(day);
            // an interrupted day is repeated from its evening, so that new entries come after those already written
            clock.Backdate(Instant.StartOf(day) + (day == lastReached ? Evening : Morning));
            await settings.SetAsync(Setting, day.ToIso(), cancel);
            await (withJobs ? RunJobsAsync(cancel) : due.HandleDeadlinesAsync(clock.Now, cancel));
            if (referenceData.Current.Calendars.Province.IsWorkingDay(day))
                await officials.WorkAsync(day, cancel);
            await outbox.SendDueAsync(cancel);
        }
    }

    /// <summary>Sets the clock to the demo's first morning, and runs what is due then.</summary>
    public async Task EndAsync(CancellationToken cancel)
    {
        await database.UpdateStatisticsAsync(cancel);
        await clock.BeginAsync(settings, cancel);
        await officials.BeginFirstDayAsync(cancel);
        await due.RunDueAsync(clock.Now, cancel);
        await outbox.SendDueAsync(cancel);
        database.SkipDiskFlush(false);
        await settings.SetAsync(Setting, Finished, cancel);
    }

    private async Task RunJobsAsync(CancellationToken cancel)
    {
        await due.RunDueAsync(clock.Now, clock.FirstDay, cancel);
        foreach (var job in dailyJobs)
            await job.RunDueAsync(clock.Now, cancel);
    }
}
