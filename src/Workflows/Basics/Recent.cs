namespace Procedures;

/// <summary>
/// A thread-safe cache of a pure function's recent results, for thousands of cases that need the same value. Its size
/// is fixed: a result stays until another one takes its slot.
/// </summary>
/// <param name="answer">must return the same result for equal keys; callers must never change the result</param>
public sealed class Recent<TKey, TValue>(int places, Func<TKey, TValue> answer, IEqualityComparer<TKey>? same = null)
    where TKey : notnull
{
    private readonly IEqualityComparer<TKey> same = same ?? EqualityComparer<TKey>.Default;
    private readonly Answered?[] answers = new Answered?[places];

    public TValue Of(TKey key)
    {
        var hash = same.GetHashCode(key);
        ref var place = ref answers[(uint)hash % answers.Length];
        return (
            place is { } known && known.Hash == hash && same.Equals(known.Key, key)
                ? known
                : place = new(hash, key, answer(key))
        ).Value;
    }

    private sealed record Answered(int Hash, TKey Key, TValue Value);
}
