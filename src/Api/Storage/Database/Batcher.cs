namespace Procedures.Api.Storage.Database;

/// <summary>
/// Groups work that would otherwise wait in a queue. An item that arrives alone runs at once. The items that arrive while a batch runs form
/// the next batch.
/// </summary>
/// <param name="longestWait">after this time the next batch starts anyway, so a blocked batch holds nobody back</param>
internal sealed class Batcher<TItem, TResult>(TimeSpan longestWait)
{
    private const int MaxItems = 64;

    private readonly Lock gate = new();
    private Batch? openBatch;
    private Task latest = Task.CompletedTask;

    /// <summary>Every caller in a batch gets the result or the exception of that batch.</summary>
    /// <param name="run">runs the whole batch, if this item is its first</param>
    public Task<TResult> RunAsync(TItem item, Func<IReadOnlyList<TItem>, Task<TResult>> run)
    {
        Batch batch;
        Task previous;
        lock (gate)
        {
            if (openBatch is { Items.Count: < MaxItems })
            {
                openBatch.Items.Add(item);
                return openBatch.Done.Task;
            }
            batch = openBatch = new Batch([item]);
            previous = latest;
            latest = batch.Done.Task;
        }
        return LeadAsync(batch, previous, run);
    }

    private async Task<TResult> LeadAsync(Batch batch, Task previous, Func<IReadOnlyList<TItem>, Task<TResult>> run)
    {
        await previous.WaitAsync(longestWait).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (gate)
            if (openBatch == batch)
                openBatch = null;

        try
        {
            var result = await run(batch.Items);
            batch.Done.SetResult(result);
            return result;
        }
        catch (Exception failure)
        {
            batch.Done.SetException(failure);
            throw;
        }
    }

    private sealed record Batch(List<TItem> Items)
    {
        public TaskCompletionSource<TResult> Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
