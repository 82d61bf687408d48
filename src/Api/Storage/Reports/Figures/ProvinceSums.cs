using Microsoft.Extensions.Caching.Memory;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Storage.Reports.Figures;

/// <summary>
/// Caches what pages count over a whole province for one minute, so that the next click does not count it again.
/// A change of the tree, the rules or the register expires it at once. Changes in cases appear when it expires.
/// Nothing is cached in a small installation, and no command relies on a cached sum.
/// </summary>
public sealed class ProvinceSums(
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock,
    IMemoryCache cache
)
{
    internal const int LeastOrganisations = 1_000;

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan LifetimeOfPast = TimeSpan.FromHours(1);

    private static readonly Statement ReadLastRows = new(
        "select (select coalesce(max(id), 0) from records), (select coalesce(max(id), 0) from member_rows)"
    );

    private readonly Lock gate = new();

    private bool AreCached => referenceData.Current.Directory.All.Count() >= LeastOrganisations;

    /// <param name="key">everything else that the sum depends on. A sum must not depend on who asks</param>
    /// <param name="version">a sum of another version is replaced</param>
    public async Task<T> GetAsync<T>(object key, Func<Task<T>> count, object? version = null)
    {
        var current = referenceData.Current;
        if (!AreCached)
            return await count();
        var lastRows = await database.SingleAsync(ReadLastRows.With(), row => (row.Long(0), row.Long(1)));
        return await GetOrCountAsync(key, (current, clock.Today, lastRows, version), Lifetime, count);
    }

    /// <summary>For the pages of leaders. In a busy hour the register changes every second, so that does not expire the sum here.</summary>
    public Task<T> ForLeadersAsync<T>(object key, Func<Task<T>> count, object? version = null) =>
        AreCached ? GetOrCountAsync(key, (referenceData.Current, clock.Today, version), Lifetime, count) : count();

    /// <summary>The same for the province only. A commune is counted again each time.</summary>
    public Task<T> ForLeadersOfAsync<T>(OrganisationId unit, object key, Func<Task<T>> count) =>
        unit == referenceData.Current.Directory.Root ? ForLeadersAsync(key, count) : count();

    /// <summary>Caches a sum of earlier months for an hour, for the province only. It is for trend charts, which open no list.</summary>
    public Task<T> OfPastAsync<T>(OrganisationId unit, Func<Task<T>> count)
    {
        var current = referenceData.Current;
        var isCached = unit == current.Directory.Root && AreCached;
        return isCached ? GetOrCountAsync(nameof(OfPastAsync), (current, clock.Today), LifetimeOfPast, count) : count();
    }

    /// <summary>The province's sum of earlier months if it is cached, for a commune to take its part from. It counts nothing.</summary>
    public T? PastOfProvince<T>()
        where T : class
    {
        var cached = cache.Get<CachedSum<T>>(CacheKeyOf<T>(nameof(OfPastAsync)));
        var isReady = cached is { Sum.IsValueCreated: true } && cached.Sum.Value.IsCompletedSuccessfully;
        return isReady && cached!.Stamp.Equals((referenceData.Current, clock.Today)) ? cached.Sum.Value.Result : null;
    }

    private static object CacheKeyOf<T>(object key) => (typeof(T), key);

    private async Task<T> GetOrCountAsync<T>(object key, object stamp, TimeSpan lifetime, Func<Task<T>> count)
    {
        var cacheKey = CacheKeyOf<T>(key);
        var fresh = new CachedSum<T>(stamp, new(count));
        CachedSum<T> shared;
        lock (gate)
            shared =
                cache.Get<CachedSum<T>>(cacheKey) is { } cached && cached.Stamp.Equals(stamp)
                    ? cached
                    : cache.Set(cacheKey, fresh, lifetime);

        // Callers that arrive during the count wait for it. If it fails or its caller cancels, the others count for themselves.
        try
        {
            return await shared.Sum.Value;
        }
        catch (Exception)
        {
            cache.Remove(cacheKey);
            if (ReferenceEquals(shared, fresh))
                throw;
            return await count();
        }
    }

    /// <summary>Caches the sum of the province only. A commune is counted again each time.</summary>
    public Task<T> OfUnitAsync<T>(OrganisationId unit, object key, Func<Task<T>> count) =>
        unit == referenceData.Current.Directory.Root ? GetAsync(key, count) : count();

    /// <summary>Drops a cached sum, for an act whose result must show at once.</summary>
    public void Forget<T>(object key) => cache.Remove(CacheKeyOf<T>(key));

    private sealed record CachedSum<T>(object Stamp, Lazy<Task<T>> Sum);
}
