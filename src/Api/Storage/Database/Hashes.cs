using System.Security.Cryptography;

namespace Procedures.Api.Storage.Database;

/// <summary>SHA-256 of short texts, four for each new case. Each thread keeps its hashers: to make one takes several times as long as to use it.</summary>
internal static class Hashes
{
    [ThreadStatic]
    private static IncrementalHash? plain;

    [ThreadStatic]
    private static (byte[] Key, IncrementalHash Hash)? keyed;

    /// <summary>Of the parts one after the other.</summary>
    public static byte[] Of(
        ReadOnlySpan<byte> first,
        ReadOnlySpan<byte> second = default,
        ReadOnlySpan<byte> third = default
    ) => Of(plain ??= IncrementalHash.CreateHash(HashAlgorithmName.SHA256), first, second, third);

    /// <summary>The same as HMAC.</summary>
    public static byte[] Keyed(byte[] key, ReadOnlySpan<byte> first, ReadOnlySpan<byte> second = default)
    {
        if (keyed?.Key != key)
        {
            keyed?.Hash.Dispose();
            keyed = (key, IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, key));
        }
        return Of(keyed.Value.Hash, first, second, default);
    }

    private static byte[] Of(
        IncrementalHash hash,
        ReadOnlySpan<byte> first,
        ReadOnlySpan<byte> second,
        ReadOnlySpan<byte> third
    )
    {
        hash.AppendData(first);
        hash.AppendData(second);
        hash.AppendData(third);
        return hash.GetHashAndReset();
    }
}
