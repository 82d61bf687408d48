using Microsoft.Extensions.Caching.Memory;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Storage.Figures;

/// <summary>
/// Keeps what pages count over a whole province for one minute, so that the next click does not count it again.
/// A change of the tree, the rules or the register ends the minute at once. Work in cases shows after it.
/// A sum that is read in the last third of its time is counted again in the background, so steady readers never wait.
/// Nothing is kept in a small installation, and no command decides by a kept sum.
/// </summary>
public sealed class ProvinceSums(
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock,
    IMemoryCache cache,
    TimeProvider time
)
{
    internal const int LeastOrganisations = 1_000;

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan LifetimeOfPast = TimeSpan.FromHours(1);

    private static readonly Statement ReadLastRows = new(
        "select (select coalesce(max(id), 0) from records), (select coalesce(max(id), 0) from member_rows)"
    );

    private readonly Lock gate = new();

    public bool AreKept => referenceData.Current.Directory.All.Count() >= LeastOrganisations;

    /// <param name="key">everything else that the sum depends on. A sum must not depend on who asks</param>
    /// <param name="version">a sum of another version is replaced</param>
    public async Task<T> GetAsync<T>(object key, Func<Task<T>> count, object? version = null)
    {
        var current = referenceData.Current;
        if (!AreKept)
            return await count();
        var lastRows = await database.SingleAsync(ReadLastRows.With(), row => (row.Long(0), row.Long(1)));
        return await KeepAsync(key, (current, clock.Today, lastRows, version), Lifetime, count);
    }

    /// <summary>For the pages of leaders. In a busy hour the register changes every second, so that does not end the minute here.</summary>
    public Task<T> ForLeadersAsync<T>(object key, Func<Task<T>> count, object? version = null) =>
        AreKept ? KeepAsync(key, (referenceData.Current, clock.Today, version), Lifetime, count) : count();

    /// <summary>The same for the province only. A commune is counted anew each time.</summary>
    public Task<T> ForLeadersOfAsync<T>(OrganisationId unit, object key, Func<Task<T>> count) =>
        unit == referenceData.Current.Directory.Root ? ForLeadersAsync(key, count) : count();

    /// <summary>Keeps a sum of earlier months for an hour, for the province only. It is for curves, which open no list.</summary>
    public Task<T> OfPastAsync<T>(OrganisationId unit, Func<Task<T>> count)
    {
        var current = referenceData.Current;
        var isKept = unit == current.Directory.Root && AreKept;
        return isKept ? KeepAsync(nameof(OfPastAsync), (current, clock.Today), LifetimeOfPast, count) : count();
    }

    /// <summary>The province's sum of earlier months if it is at hand, for a commune to take its part from. It counts nothing.</summary>
    public T? PastOfProvince<T>()
        where T : class
    {
        var kept = cache.Get<Kept<T>>(PlaceOf<T>(nameof(OfPastAsync)));
        var isReady = kept is { Sum.IsValueCreated: true } && kept.Sum.Value.IsCompletedSuccessfully;
        return isReady && kept!.Stamp.Equals((referenceData.Current, clock.Today)) ? kept.Sum.Value.Result : null;
    }

    private static object PlaceOf<T>(object key) => (typeof(T), key);

    private async Task<T> KeepAsync<T>(object key, object stamp, TimeSpan lifetime, Func<Task<T>> count)
    {
        var place = PlaceOf<T>(key);
        var own = new Kept<T>(stamp, new(count), time.GetTimestamp());
        Kept<T> shared;
        lock (gate)
            shared =
                cache.Get<Kept<T>>(place) is { } kept && kept.Stamp.Equals(stamp)
                    ? kept
                    : cache.Set(place, own, lifetime);

        if (time.GetElapsedTime(shared.Since) > lifetime * 2 / 3 && !Interlocked.Exchange(ref shared.IsRenewed, true))
            _ = Task.Run(RenewAsync);

        // Callers that arrive during the count wait for it. If it fails or its caller cancels, the others count for themselves.
        try
        {
            return await shared.Sum.Value;
        }
        catch (Exception)
        {
            cache.Remove(place);
            if (ReferenceEquals(shared, own))
                throw;
            return await count();
        }

        // If this fails, the old sum runs out, and the next reader meets the failure himself.
        async Task RenewAsync()
        {
            await own.Sum.Value;
            lock (gate)
                if (ReferenceEquals(cache.Get<Kept<T>>(place), shared))
                    cache.Set(place, own, lifetime);
        }
    }

    /// <summary>Keeps the sum of the province only. A commune is counted anew each time.</summary>
    public Task<T> OfUnitAsync<T>(OrganisationId unit, object key, Func<Task<T>> count) =>
        unit == referenceData.Current.Directory.Root ? GetAsync(key, count) : count();

    /// <summary>Drops a cached sum, for an act whose result must show at once.</summary>
    public void Forget<T>(object key) => cache.Remove(PlaceOf<T>(key));

    private sealed record Kept<T>(object Stamp, Lazy<Task<T>> Sum, long Since)
    {
        public bool IsRenewed;
    }
}
