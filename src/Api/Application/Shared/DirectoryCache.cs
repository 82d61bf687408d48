using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Procedures.Organisations;

namespace Procedures.Api.Application.Shared;

/// <summary>Caches values computed from the organisation tree, until the tree or the date changes.</summary>
internal sealed class DirectoryCache<TKey, TValue>(Func<OrganisationDirectory, DateOnly, TKey, TValue> compute)
    where TKey : notnull
{
    private readonly ConditionalWeakTable<OrganisationDirectory, DailyValues> byDirectory = [];

    public TValue Get(OrganisationDirectory directory, DateOnly day, TKey key)
    {
        if (!byDirectory.TryGetValue(directory, out var cached) || cached.Day != day)
        {
            cached = new DailyValues(day, []);
            byDirectory.AddOrUpdate(directory, cached);
        }
        return cached.Values.TryGetValue(key, out var value)
            ? value
            : cached.Values.GetOrAdd(key, compute(directory, day, key));
    }

    private sealed record DailyValues(DateOnly Day, ConcurrentDictionary<TKey, TValue> Values);
}
