namespace Procedures;

/// <summary>
/// A thread-safe cache of a pure function's recent results, for thousands of cases that need the same value. Its size
/// is fixed: a result stays until another one takes its slot.
/// </summary>
/// <param name="compute">must return the same result for equal keys; callers must never change the result</param>
public sealed class Recent<TKey, TValue>(int capacity, Func<TKey, TValue> compute, IEqualityComparer<TKey>? same = null)
    where TKey : notnull
{
    private readonly IEqualityComparer<TKey> comparer = same ?? EqualityComparer<TKey>.Default;
    private readonly Entry?[] entries = new Entry?[capacity];

    public TValue Get(TKey key)
    {
        var hash = comparer.GetHashCode(key);
        ref var slot = ref entries[(uint)hash % entries.Length];
        return (
            slot is { } cached && cached.Hash == hash && comparer.Equals(cached.Key, key)
                ? cached
                : slot = new(hash, key, compute(key))
        ).Value;
    }

    private sealed record Entry(int Hash, TKey Key, TValue Value);
}
