using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Procedures.Organisations;

namespace Procedures.Api.Application.Shared;

/// <summary>Keeps what was computed from the tree, until the tree is replaced or the day changes.</summary>
internal sealed class DirectoryCache<TKey, TValue>(Func<OrganisationDirectory, DateOnly, TKey, TValue> compute)
    where TKey : notnull
{
    private readonly ConditionalWeakTable<OrganisationDirectory, OfDay> kept = [];

    public TValue Get(OrganisationDirectory directory, DateOnly day, TKey key)
    {
        if (!kept.TryGetValue(directory, out var known) || known.Day != day)
        {
            known = new OfDay(day, []);
            kept.AddOrUpdate(directory, known);
        }
        return known.Values.TryGetValue(key, out var value)
            ? value
            : known.Values.GetOrAdd(key, compute(directory, day, key));
    }

    private sealed record OfDay(DateOnly Day, ConcurrentDictionary<TKey, TValue> Values);
}
