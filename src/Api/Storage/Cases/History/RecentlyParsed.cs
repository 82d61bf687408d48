namespace Procedures.Api.Storage.Cases.History;

/// <summary>Keeps what was parsed from stored bytes, because one act reads its case several times. The bytes are the key, so nothing is ever stale.</summary>
internal sealed class RecentlyParsed<T>(int capacity, Func<byte[], T> parse)
{
    private const int MaxCachedBytes = 4 * 1024;

    private readonly Recent<byte[], T> recent = new(
        capacity,
        parse,
        EqualityComparer<byte[]>.Create((first, second) => first.AsSpan().SequenceEqual(second), HashOf)
    );

    public T Get(byte[] packed) => packed.Length <= MaxCachedBytes ? recent.Get(packed) : parse(packed);

    private static int HashOf(byte[] packed)
    {
        var hash = new HashCode();
        hash.AddBytes(packed);
        return hash.ToHashCode();
    }
}
