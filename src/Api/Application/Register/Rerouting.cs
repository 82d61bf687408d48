using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Register;

/// <summary>
/// Re-routes open tasks to the right people. It runs every morning at five, before the day's other jobs, for posts, absences and tree
/// changes that took effect overnight. It also runs right after every change by an administrator. It may run late, twice or on several
/// hosts: a case gets an entry only when its work goes to somebody else.
/// </summary>
[Singleton]
public sealed class Rerouting(
    CaseRunner runner,
    ReferenceDataCache referenceData,
    ReroutingStore pending,
    ScheduleStore schedules,
    UnitPathStore paths,
    CaseClock clock,
    Quarantine quarantine,
    ILogger<Rerouting> log
) : IWorkRouter, IDisposable
{
    internal const string ScheduleName = "rerouting";
    internal const int BatchSize = 500;
    private const int MaxParallelism = 4;

    // Keeps the reason short. The audit log has all the changes.
    private const int MaxReasons = 3;
    private static readonly TimeSpan DailyRunTime = TimeSpan.FromHours(5);
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim oneAtATime = new(1);

    /// <summary>The calls to commit with a change of the tree or its posts. None if <paramref name="after"/> is null.</summary>
    internal static Call[] CallsFor(OrganisationDirectory before, OrganisationDirectory? after, DateOnly today)
    {
        if (after is null)
            return [];
        var changes = RoutingChange.Between(before, today, after, today);
        return [ReferenceDataCache.BuildInvalidateCall(), .. changes.Select(ReroutingStore.BuildAddCall)];
    }

    /// <summary>When the next daily run is due; null before the first run, which is due at once.</summary>
    public Task<Instant?> NextAsync(CancellationToken cancel = default) => schedules.NextDueAsync(ScheduleName, cancel);

    /// <summary>Records the day's changes if the daily run is due. Then re-routes work for all recorded changes.</summary>
    /// <returns>how many cases got an entry</returns>
    public async Task<int> RunDueAsync(Instant now, CancellationToken cancel = default)
    {
        var due = await NextAsync(cancel);
        if (due is null || due <= now)
        {
            // Update the stored paths of the organisations first, before anything reads them.
            await paths.RewriteAsync(now.Day, cancel);
            var todaysRun = Instant.StartOf(now.Day) + DailyRunTime;
            var nextRun = now < todaysRun ? todaysRun : Instant.StartOf(now.Day.AddDays(1)) + DailyRunTime;
            if (due is { } lastDue)
            {
                var directory = (await referenceData.RefreshAsync(cancel)).Directory;
                // Hosts may have been down for days. So compare today with the day before the due run, when work was last routed.
                await pending.AddDayAsync(
                    ScheduleName,
                    lastDue,
                    nextRun,
                    RoutingChange.Between(directory, lastDue.Day.AddDays(-1), directory, now.Day),
                    cancel
                );
            }
            else
            {
                await schedules.AddAsync(ScheduleName, nextRun, cancel);
            }
        }
        var rerouted = await ReroutePendingAsync(cancel);
        var failedBefore = await quarantine.KeysDueForRetryAsync(WorkKind.Rerouting, cancel);
        return rerouted + await SendOneByOneAsync(failedBefore.Select(ReroutedCase.From), cancel);
    }

    /// <summary>Starts re-routing after a change and waits a few seconds for it. The rest continues in the background.</summary>
    public async Task RerouteSoonAsync()
    {
        var rerouting = Task.Run(async () =>
        {
            try
            {
                await ReroutePendingAsync();
            }
#pragma warning disable CA1031 // the change is already stored, and re-routing is retried within seconds
            catch (Exception exception)
#pragma warning restore CA1031
            {
                log.LogError(exception, "Could not reassign open tasks after a change. Will retry.");
            }
        });
        await rerouting.WaitAsync(MaxWait).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Re-routes open tasks for every recorded change.</summary>
    /// <returns>how many cases got an entry</returns>
    public async Task<int> ReroutePendingAsync(CancellationToken cancel = default)
    {
        await oneAtATime.WaitAsync(cancel);
        try
        {
            var rerouted = 0;
            while (await pending.PendingAsync(BatchSize, cancel) is { IsEmpty: false } changes)
            {
                var directory = (await referenceData.RefreshAsync(cancel)).Directory;
                var reasons = new Dictionary<CaseId, List<string>>();
                var moved = new HashSet<CaseId>();
                foreach (var change in changes.Where(change => CommandOf(change.Change) is not null))
                    rerouted += await NotifyCasesAsync(change.Change, directory, cancel);
                foreach (var change in changes.Where(change => CommandOf(change.Change) is null))
                foreach (var id in await pending.FindAffectedCasesAsync(change.Change, directory, clock.Today, cancel))
                {
                    if (change.Change.Kind == RoutingChangeKind.Member)
                        moved.Add(id);
                    if (!reasons.TryGetValue(id, out var sentences))
                        reasons.Add(id, sentences = []);
                    if (sentences.Count < MaxReasons && !sentences.Contains(change.Change.Reason.Vi))
                        sentences.Add(change.Change.Reason.Vi);
                }
                var commands =
                    from pair in reasons
                    let reason = string.Join(' ', pair.Value)
                    let command = new RerouteWork(reason) { By = Actor.Clock, Moved = moved.Contains(pair.Key) }
                    select new ReroutedCase(pair.Key, command);
                rerouted += await SendInBatchesAsync(commands, cancel);
                await pending.RemoveAsync(changes, cancel);
            }
            return rerouted;
        }
        finally
        {
            oneAtATime.Release();
        }
    }

    /// <summary>Returns the command for the cases about the person; null if the change only re-routes work.</summary>
    private static Command? CommandOf(RoutingChange change) =>
        change.Kind switch
        {
            RoutingChangeKind.Life => new FollowLife { By = ReroutedCase.RegisterActor },
            RoutingChangeKind.Details => new FollowDetails { By = ReroutedCase.RegisterActor },
            RoutingChangeKind.Joined => new JoinSubject(change.People[1]) { By = ReroutedCase.RegisterActor },
            _ => null,
        };

    private async Task<int> NotifyCasesAsync(
        RoutingChange change,
        OrganisationDirectory directory,
        CancellationToken cancel
    )
    {
        var command = CommandOf(change)!;
        var cases = await pending.FindAffectedCasesAsync(change, directory, clock.Today, cancel);
        return await SendOneByOneAsync(cases.Select(id => new ReroutedCase(id, command)), cancel);
    }

    /// <summary>Commits each case separately, because the command may change the register or reopen the case.</summary>
    private async Task<int> SendOneByOneAsync(IEnumerable<ReroutedCase> commands, CancellationToken cancel)
    {
        var written = 0;
        await quarantine.RunAsync(
            new Batches<ReroutedCase>(WorkKind.Rerouting, sent => sent.Key, SendAsync),
            commands,
            cancel
        );
        return written;

        async Task SendAsync(ReroutedCase[] batch) =>
            written += CountWritten(batch, [await runner.RunAsync(batch[0].Case, batch[0].Command, cancel: cancel)]);
    }

    private async Task<int> SendInBatchesAsync(IEnumerable<ReroutedCase> commands, CancellationToken cancel)
    {
        var written = 0;
        var batches = new Batches<ReroutedCase>(WorkKind.Rerouting, sent => sent.Key, SendAsync)
        {
            Size = BatchSize,
            Parallelism = MaxParallelism,
        };
        await quarantine.RunAsync(batches, commands, cancel);
        return written;

        async Task SendAsync(ReroutedCase[] batch)
        {
            var results = await runner.RunUnrelatedSkippingRefusedAsync(
                [.. batch.Select(sent => (sent.Case, sent.Command))],
                cancel
            );
            Interlocked.Add(ref written, CountWritten(batch, results));
        }
    }

    private int CountWritten(ReroutedCase[] batch, IReadOnlyList<RunResult> results)
    {
        foreach (var (result, sent) in results.Zip(batch))
            if (result is RunResult.Refused refused && refused.Refusal != Refusal.CaseClosed)
                log.LogWarning("The tasks in case {Case} were not rerouted: {Reason}", sent.Case, refused.Refusal.Code);
        return results.Count(result => result is RunResult.Done { Wrote: true });
    }

    public void Dispose() => oneAtATime.Dispose();
}
