namespace Procedures.Api.Storage.Database;

/// <summary>
/// Keeps the claim on rows of a queue while their host works on them. A claimed row is due again half a minute later. The lease moves that
/// time on, but only for rows that still have the time which it set. So it never takes a row back from another host.
/// </summary>
public sealed class Lease<TKey> : IAsyncDisposable
    where TKey : notnull
{
    private readonly IDatabase database;
    private readonly Func<Instant> now;
    private readonly Move move;
    private readonly SemaphoreSlim renewing = new(1);
    private readonly Heartbeat heartbeat;
    private TKey[] held;

    internal Lease(IDatabase database, Func<Instant> now, IEnumerable<TKey> claimed, Instant until, Move move)
    {
        this.database = database;
        this.now = now;
        this.move = move;
        held = [.. claimed];
        Until = until;
        heartbeat = new(RenewAsync);
    }

    /// <summary>Returns the call that changes a row's due time, if it still is <paramref name="from"/>.</summary>
    internal delegate Call Move(TKey key, Instant from, Instant to);

    /// <summary>The due time of the rows that are still held. It is final after the lease is disposed.</summary>
    internal Instant Until { get; private set; }

    /// <summary>Whether the last renewal still found the row.</summary>
    internal bool HasKept(TKey key) => held.Contains(key);

    /// <summary>
    /// Call this before each action that cannot be undone. After a pause of this host, another one may have the row.
    /// </summary>
    public async Task<bool> IsStillHeldAsync(TKey key)
    {
        await RenewAsync();
        return now() < Until && HasKept(key);
    }

    /// <summary>Stops renewing. The rows keep their due time.</summary>
    public async ValueTask DisposeAsync()
    {
        await heartbeat.DisposeAsync();
        renewing.Dispose();
    }

    private async Task RenewAsync()
    {
        await renewing.WaitAsync();
        try
        {
            var next = now() + Lease.Length;
            if (next < Until + Lease.RenewedAfter)
                return;
            var moved = await database.WriteAsync([.. held.Select(key => move(key, Until, next))]);
            held = [.. held.Where((_, index) => moved[index] == 1)];
            Until = next;
        }
        catch (Exception outage) when (database.IsTransient(outage))
        {
            // the claim holds until its time is up
        }
        finally
        {
            renewing.Release();
        }
    }
}

internal static class Lease
{
    /// <summary>How long a claim lasts if its host does not renew it.</summary>
    public static readonly TimeSpan Length = TimeSpan.FromSeconds(30);

    public static readonly TimeSpan RenewedAfter = TimeSpan.FromSeconds(5);
}
