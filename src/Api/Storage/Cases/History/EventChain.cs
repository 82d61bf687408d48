using System.Security.Cryptography;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.History;

/// <summary>
/// The hash chain of a case: each entry's hash covers the one before it, the envelope and the digest of its payload. Whoever changes, removes or
/// reorders an entry breaks it; a payload can be destroyed on purpose and the chain still verifies by its digest.
/// </summary>
internal static class EventChain
{
    public const int Format = 1;
    public static readonly byte[] Start = new byte[32];

    /// <summary>Returns the digest of the payload's text, regardless of how it is packed.</summary>
    public static byte[] DigestOf(ReadOnlySpan<byte> payload) => Hashes.Compute(payload);

    /// <summary>
    /// Appends 128 random bits as white space, which JSON ignores. Digests are not encrypted: without a salt, a thief could try names until one gives the
    /// digest of the entry that names a denouncer.
    /// </summary>
    public static byte[] Salted(ReadOnlySpan<byte> payload) =>
        [.. payload, .. RandomNumberGenerator.GetItems(" \t\r\n"u8, 64)];

    public static byte[] HashOf(CaseId @case, CaseEntry entry, int format, byte[] digest, byte[] previous)
    {
        // JSON keeps the parts separate, whatever characters a name contains.
        var envelope = JsonSerializer.SerializeToUtf8Bytes(
            new string?[]
            {
                @case.ToString(),
                Text(entry.Number),
                Text(entry.At.Milliseconds),
                entry.Person?.ToString(),
                entry.PersonName,
                entry.Role,
                entry.Organisation?.ToString(),
                entry.On.ToString("O", CultureInfo.InvariantCulture),
                Text(format),
            }
        );
        return Hashes.Compute(previous, envelope, digest);
    }

    /// <summary>The unpacked payload of a row that begins with <see cref="Entries.Columns"/>. Empty if it was destroyed.</summary>
    public static ReadOnlySpan<byte> PayloadOf(Row row) =>
        row.DecryptedBytesOrNull(7) is { } packed ? Packed.Open(packed) : [];

    /// <param name="row"><see cref="Entries.Columns"/>, and then format, digest and hash</param>
    public static bool IsEntryIntact(
        CaseId @case,
        CaseEntry entry,
        ReadOnlySpan<byte> payload,
        Row row,
        byte[] previous
    )
    {
        var digest = row.Bytes(9);
        return (row.IsNull(7) || DigestOf(payload).AsSpan().SequenceEqual(digest))
            && HashOf(@case, entry, row.Int(8), digest, previous).AsSpan().SequenceEqual(row.Bytes(10));
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);
}
