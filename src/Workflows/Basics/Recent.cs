namespace Procedures;

/// <summary>
/// What a pure function has answered lately, for cases that come by the thousand and ask the same. It never grows: an answer stays until another takes its place. Any number of threads may ask.
/// </summary>
/// <param name="answer">the same for keys that are equal, and never changed by whoever gets it</param>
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
