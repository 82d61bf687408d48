using System.Security.Cryptography;

namespace Procedures.Api.Storage.Database.Cryptography;

/// <summary>
/// Computes SHA-256 of short texts (four for each new case). Each thread reuses its hashers, because creating one takes several times as
/// long as using it.
/// </summary>
internal static class Hashes
{
    [ThreadStatic]
    private static IncrementalHash? plain;

    [ThreadStatic]
    private static (byte[] Key, IncrementalHash Hash)? keyed;

    /// <summary>Hashes the concatenation of the parts.</summary>
    public static byte[] Compute(
        ReadOnlySpan<byte> first,
        ReadOnlySpan<byte> second = default,
        ReadOnlySpan<byte> third = default
    ) => Compute(plain ??= IncrementalHash.CreateHash(HashAlgorithmName.SHA256), first, second, third);

    /// <summary>Computes the HMAC of the concatenated parts.</summary>
    public static byte[] Keyed(byte[] key, ReadOnlySpan<byte> first, ReadOnlySpan<byte> second = default)
    {
        if (keyed?.Key != key)
        {
            keyed?.Hash.Dispose();
            keyed = (key, IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, key));
        }
        return Compute(keyed.Value.Hash, first, second, default);
    }

    private static byte[] Compute(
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
