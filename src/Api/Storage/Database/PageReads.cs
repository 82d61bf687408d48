using System.Collections.Concurrent;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// The reads of one request for a page. It holds the values of every <see cref="PageCache{TKey,TValue}"/> until the request first writes or
/// takes a lock. From then on the request reads everything again. See docs/developers/architecture.md#caching-reads.
/// </summary>
public static class PageReads
{
    private static readonly AsyncLocal<Request?> Current = new();

    /// <summary>Reading ahead is useful only while this is true.</summary>
    public static bool AreCached => Current.Value?.Caches is not null;

    /// <summary>Null outside a page's renderer, such as in background work that the page has started.</summary>
    internal static SharedRoundTrips? RoundTrips =>
        SynchronizationContext.Current is null ? null : Current.Value?.Trips;

    public static async Task RunAsync(Func<Task> request)
    {
        Current.Value = new();
        try
        {
            await request();
        }
        finally
        {
            StopCaching();
        }
    }

    /// <summary>The stores call this before every write, and <see cref="NamedLocks"/> before every lock.</summary>
    internal static void StopCaching() => Current.Value?.Caches = null;

    /// <summary>Writes without stopping the caches. The caller removes from them whatever it changes.</summary>
    internal static async Task<T> KeepCachingAsync<T>(Func<Task<T>> write)
    {
        Current.Value = null;
        return await write();
    }

    internal static ConcurrentDictionary<TKey, TValue>? ValuesOf<TKey, TValue>(PageCache<TKey, TValue> cache)
        where TKey : notnull =>
        (ConcurrentDictionary<TKey, TValue>?)
            Current.Value?.Caches?.GetOrAdd(cache, _ => new ConcurrentDictionary<TKey, TValue>());

    private sealed class Request
    {
        public SharedRoundTrips Trips { get; } = new();

        public ConcurrentDictionary<object, object>? Caches { get; set; } = new();
    }
}
