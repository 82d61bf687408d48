using System.Collections.Concurrent;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Running;

namespace Procedures.Api.Application.Reminders.Timers;

/// <summary>What one run of the clock did.</summary>
public sealed record DueRun(int Deadlines, int Reminders, int Opened, int Rerouted)
{
    public static readonly DueRun Nothing = new(0, 0, 0, 0);

    public static DueRun operator +(DueRun a, DueRun b) =>
        new(a.Deadlines + b.Deadlines, a.Reminders + b.Reminders, a.Opened + b.Opened, a.Rerouted + b.Rerouted);
}

/// <summary>
/// Acts on everything that is due. All state is in the tables, so it may be called late, twice or by several hosts at once. Each deadline
/// is still handled once.
/// </summary>
[Singleton]
public sealed class DueWork(
    CaseRunner runner,
    DueDeadlineStore deadlines,
    Rerouting rerouting,
    DailyOpenings openings,
    MorningMails morningEmails,
    DailyAnchor anchor,
    NightlyCount nightlyCount,
    Quarantine quarantine
)
{
    private const int ClaimSize = 1_000;

    // enough to keep the disk busy, but not so many that users' actions are blocked
    private const int MaxParallelism = 8;
    private const int RemindersInCommit = 25;

    /// <summary>
    /// Runs everything that is due by <paramref name="now"/> (case time), in the usual daily order, until nothing is
    /// left. Used when the clock
    /// is moved.
    /// </summary>
    public Task<DueRun> RunDueAsync(Instant now, CancellationToken cancel = default) =>
        RunDueAsync(now, now.Day, cancel);

    /// <summary>The same for a clock that is being moved on to the day <paramref name="targetDate"/>.</summary>
    public async Task<DueRun> RunDueAsync(Instant now, DateOnly targetDate, CancellationToken cancel)
    {
        await anchor.RunDueAsync(now, cancel);
        await nightlyCount.RunDueAsync(now, cancel);
        // re-route first, so that new cases and reminders go to the people who are responsible on this day
        var rerouted = await rerouting.RunDueAsync(now, cancel);
        var opened = await openings.RunDueAsync(now, targetDate, cancel);
        return new DueRun(0, 0, opened, rerouted) + await RunDeadlinesAndEmailsAsync(now, cancel);
    }

    /// <summary>
    /// The same without the openings, the anchor and the count. These are slow for a whole province, and with a running clock deadlines
    /// must not wait for them.
    /// </summary>
    public async Task<DueRun> RunUrgentAsync(Instant now, CancellationToken cancel = default) =>
        new DueRun(0, 0, 0, await rerouting.RunDueAsync(now, cancel)) + await RunDeadlinesAndEmailsAsync(now, cancel);

    /// <summary>Acts on the deadlines that are due, and on nothing else.</summary>
    public async Task<DueRun> HandleDeadlinesAsync(Instant now, CancellationToken cancel)
    {
        var run = DueRun.Nothing;
        while (
            !cancel.IsCancellationRequested
            && await deadlines.ClaimAsync(now, ClaimSize, cancel) is { IsEmpty: false } due
        )
            run += await HandleAsync(due, cancel);
        return run;
    }

    private async Task<DueRun> RunDeadlinesAndEmailsAsync(Instant now, CancellationToken cancel)
    {
        var run = await HandleDeadlinesAsync(now, cancel);
        // the emails come last, so that they include this morning's deadlines and do not repeat what a reminder has said
        await morningEmails.RunDueAsync(now, cancel);
        return run;
    }

    private async Task<DueRun> HandleAsync(ImmutableArray<DueDeadline> due, CancellationToken cancel)
    {
        var handled = new ConcurrentDictionary<DueDeadline, bool>();
        var byIsLoneReminder = due.GroupBy(deadline => deadline.Case)
            .Select(ofCase => ofCase.ToArray())
            .ToLookup(ofCase => ofCase is [var only] && IsReminder(only));
        var reminderBatches = new Batches<DueDeadline[]>(WorkKind.Deadlines, KeyOf, RemindTogetherAsync)
        {
            Size = RemindersInCommit,
        };
        await quarantine.RunAsync(reminderBatches, byIsLoneReminder[true], cancel);

        // the deadlines of one case run in order; different cases run in parallel
        var caseBatches = new Batches<DueDeadline[]>(WorkKind.Deadlines, KeyOf, batch => HandleInOrderAsync(batch[0]))
        {
            Parallelism = MaxParallelism,
        };
        await quarantine.RunAsync(caseBatches, byIsLoneReminder[false], cancel);

        StorageMetrics.DeadlinesPassed(handled.Count);
        var reminders = handled.Keys.Count(IsReminder);
        return new(handled.Count - reminders, reminders, 0, 0);

        static string KeyOf(DueDeadline[] ofCase) => $"{ofCase[0].Case}";

        async Task RemindTogetherAsync(DueDeadline[][] cases)
        {
            DueDeadline[] batchReminders = [.. cases.Select(ofCase => ofCase[0])];
            var results = await runner.RunInOrderSkippingRefusedAsync(
                [.. batchReminders.Select(reminder => (reminder.Case, (Command)CommandFor(reminder)))],
                cancel
            );
            foreach (var (reminder, result) in batchReminders.Zip(results))
                if (result is RunResult.Done)
                    handled[reminder] = true;
            await HandleInOrderAsync(batchReminders.Where(reminder => !handled.ContainsKey(reminder)));
        }

        // A deadline that fails stays claimed until it may be tried again.
        async Task HandleInOrderAsync(IEnumerable<DueDeadline> inOrder)
        {
            foreach (var deadline in inOrder)
            {
                var result = await runner.RunAsync(deadline.Case, CommandFor(deadline), cancel: cancel);
                if (result is RunResult.Refused { Refusal.Code: var code })
                    throw new InvalidOperationException($"Deadline {deadline.Deadline} was refused with {code}.");
                if (result is RunResult.Done)
                    handled[deadline] = true;
            }
        }
    }

    /// <summary>A deadline itself is due at the start of a day, while its reminders are due in the morning.</summary>
    private static bool IsReminder(DueDeadline due) => due.At != Instant.StartOf(due.At.Day);

    private static TimePassed CommandFor(DueDeadline due) => new(due.Deadline) { By = Actor.Clock };
}
