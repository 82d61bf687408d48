using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.SetAside;

/// <summary>The items of one kind of work, and how to do them. The work must be safe to repeat.</summary>
/// <param name="KeyOf">names an item in the database and in the log, so it holds only ids</param>
/// <param name="Work">does one batch, and throws if it fails</param>
public sealed record Batches<T>(WorkKind Kind, Func<T, string> KeyOf, Func<T[], Task> Work)
{
    public int Size { get; init; } = 1;
    public int Parallelism { get; init; } = 1;
}

/// <summary>
/// Runs the items of background work so that a bad one stops neither the others nor the host. Each attempt is recorded before the work,
/// so the next start knows what a crash has interrupted. An item with <see cref="Setbacks"/> runs alone, or waits.
/// An outage of the database counts against no item: its exception ends the round.
/// </summary>
/// <remarks>Do not run items within an item, because a crash would count against both.</remarks>
[Singleton]
public sealed class Quarantine(SetbackStore store, IDatabase database, TimeProvider time, ILogger<Quarantine> log)
    : IDisposable
{
    private const int MaxItemsInAttempt = 500;
    private const string RoundPrefix = "round ";

    private readonly SemaphoreSlim crashCountLock = new(1);

    /// <summary>Items that a crash has interrupted run one at a time, so that the next crash counts against only one of them.</summary>
    private readonly SemaphoreSlim suspectLock = new(1);

    /// <summary>The attempts whose rows could not be deleted during an outage.</summary>
    private readonly ConcurrentQueue<Attempt> attemptsToDelete = new();
    private volatile bool hasCountedCrashes;

    /// <returns>false if the item has failed or is set aside</returns>
    public async Task<bool> TryAsync(WorkKind kind, string key, Func<Task> work, CancellationToken cancel) =>
        await RunAsync(new Batches<string>(kind, _ => key, _ => work()), [key], cancel) is [];

    /// <returns>the items that have failed or are set aside</returns>
    public async Task<IReadOnlyList<T>> RunAsync<T>(Batches<T> batches, IEnumerable<T> items, CancellationToken cancel)
    {
        if (items.ToArray() is not [_, ..] all)
            return [];
        var setbacksByKey = await SetbacksOfAsync(batches.Kind, cancel);
        var hasSetbacks = all.ToLookup(item => setbacksByKey.ContainsKey(batches.KeyOf(item)));
        var failedItems = new ConcurrentQueue<T>();
        var options = new ParallelOptions { MaxDegreeOfParallelism = batches.Parallelism, CancellationToken = cancel };
        foreach (
            var attemptItems in hasSetbacks[false]
                .Chunk(Math.Max(MaxItemsInAttempt, batches.Size * batches.Parallelism))
        )
            await RunAsAttemptAsync(new(batches.Kind.Id, [.. attemptItems.Select(batches.KeyOf)]), () =>
                Parallel.ForEachAsync(attemptItems.Chunk(batches.Size), options, (batch, _) =>
                    RunOrSplitAsync(batches, batch, failedItems)
                )
            );
        foreach (var item in hasSetbacks[true])
            if (!await RetryAsync(batches, item, setbacksByKey[batches.KeyOf(item)], cancel))
                failedItems.Enqueue(item);
        return [.. failedItems];
    }

    /// <summary>The keys of the items to try again now, for work that takes a failed item off its own queue.</summary>
    public async Task<IReadOnlyList<string>> KeysDueForRetryAsync(WorkKind kind, CancellationToken cancel) =>
        [
            .. from row in await SetbacksOfAsync(kind, cancel)
            where !row.Key.StartsWith(RoundPrefix, StringComparison.Ordinal) && row.Value.MayBeTried(time.GetUtcNow())
            select row.Key,
        ];

    /// <summary>Forgets the setbacks of a long item that has made progress.</summary>
    public Task ForgetAsync(WorkKind kind, string key) => store.ForgetAsync(kind, key);

    /// <summary>
    /// Runs a whole round of a loop or job. A failure outside its items is recorded until a round succeeds, and is
    /// rethrown.
    /// </summary>
    public async Task WatchAsync(WorkKind kind, string name, Func<Task> round, CancellationToken cancel)
    {
        var key = RoundPrefix + name;
        var before = (await SetbacksOfAsync(kind, cancel)).GetValueOrDefault(key);
        try
        {
            await round();
        }
        catch (Exception fault) when (CountsAgainstItem(fault))
        {
            await CountFailureAsync(kind, key, before ?? Setbacks.None);
            throw;
        }
        if (before is not null)
            await store.ForgetAsync(kind, key);
    }

    public void Dispose()
    {
        crashCountLock.Dispose();
        suspectLock.Dispose();
    }

    private async Task<Dictionary<string, Setbacks>> SetbacksOfAsync(WorkKind kind, CancellationToken cancel)
    {
        if (!hasCountedCrashes)
            await CountCrashesOnceAsync(cancel);
        while (attemptsToDelete.TryDequeue(out var attempt))
            if (!await TryEndAsync(attempt))
                break;
        return await store.ListAsync(kind, cancel);
    }

    private async Task CountCrashesOnceAsync(CancellationToken cancel)
    {
        await crashCountLock.WaitAsync(cancel);
        try
        {
            if (!hasCountedCrashes)
                await store.CountCrashesAsync(cancel);
            hasCountedCrashes = true;
        }
        finally
        {
            crashCountLock.Release();
        }
    }

    private async ValueTask RunOrSplitAsync<T>(Batches<T> batches, T[] batch, ConcurrentQueue<T> failedItems)
    {
        if (await RunAndCatchAsync(batches, batch) is not { } fault)
            return;
        if (batch is [var item])
        {
            await FailAsync(batches.Kind, batches.KeyOf(item), Setbacks.None, fault);
            failedItems.Enqueue(item);
            return;
        }
        await RunOrSplitAsync(batches, batch[..(batch.Length / 2)], failedItems);
        await RunOrSplitAsync(batches, batch[(batch.Length / 2)..], failedItems);
    }

    private async Task<bool> RetryAsync<T>(Batches<T> batches, T item, Setbacks before, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        if (!before.MayBeTried(time.GetUtcNow()))
            return false;
        var key = batches.KeyOf(item);
        var isSuspect = before.Crashes > 0;
        if (isSuspect)
        {
            await suspectLock.WaitAsync(cancel);
            log.Log(
                before.Crashes > 1 ? LogLevel.Warning : LogLevel.Debug,
                "The host has ended {Count} times during {Work} of {Item}. Trying it again.",
                before.Crashes,
                batches.Kind.Id,
                key
            );
        }
        Exception? fault = null;
        try
        {
            await RunAsAttemptAsync(new(batches.Kind.Id, [key]), async () =>
                fault = await RunAndCatchAsync(batches, [item])
            );
        }
        finally
        {
            if (isSuspect)
                suspectLock.Release();
        }
        await (fault is null ? store.ForgetAsync(batches.Kind, key) : FailAsync(batches.Kind, key, before, fault));
        return fault is null;
    }

    private async Task RunAsAttemptAsync(Attempt attempt, Func<Task> work)
    {
        try
        {
            await store.BeginAsync(attempt);
            await work();
        }
        finally
        {
            await TryEndAsync(attempt);
        }
    }

    private async Task<bool> TryEndAsync(Attempt attempt)
    {
        try
        {
            await store.EndAsync(attempt);
            return true;
        }
        catch (Exception outage) when (DatabaseFaults.IsUnavailable(outage))
        {
            attemptsToDelete.Enqueue(attempt);
            return false;
        }
    }

    private async Task<Exception?> RunAndCatchAsync<T>(Batches<T> batches, T[] batch)
    {
        try
        {
            await batches.Work(batch);
            return null;
        }
        catch (Exception fault) when (CountsAgainstItem(fault))
        {
            return fault;
        }
    }

    /// <summary>
    /// Cancellations, timeouts and outages do not count. Any other database error counts if it can be recorded, because
    /// that shows that the database works.
    /// </summary>
    private bool CountsAgainstItem(Exception fault) =>
        fault is not (OperationCanceledException or TimeoutException)
        && !database.IsTransient(fault)
        && !DatabaseFaults.IsOutage(fault)
        && !DatabaseFaults.IsOutcomeUnknown(fault)
        && (fault.InnerException is not { } cause || CountsAgainstItem(cause));

    private async Task FailAsync(WorkKind kind, string key, Setbacks before, Exception fault)
    {
        await CountFailureAsync(kind, key, before);
        log.LogError(fault, "Background work {Work} failed for {Item}. The other items go on.", kind.Id, key);
    }

    /// <summary>The host has survived this attempt, so earlier crashes no longer count.</summary>
    private Task CountFailureAsync(WorkKind kind, string key, Setbacks before) =>
        store.SaveAsync(kind, key, new(before.Failures + 1, Crashes: 0, time.GetUtcNow()));
}
