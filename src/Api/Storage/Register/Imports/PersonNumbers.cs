using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>
/// Finds people by their numbers without storing the numbers. It uses the first 64 bits of an HMAC-SHA-256. The key is Register:NumberKey,
/// or else one that is made at first use and kept in the settings.
/// </summary>
public sealed class PersonNumbers(SettingStore settings, string? configuredKey)
{
    internal const string Setting = "number-key";

    private byte[]? key;

    /// <summary>Loads the key. Call this before hashing the first number.</summary>
    public async Task LoadAsync(CancellationToken cancel = default) =>
        key ??= configuredKey is { Length: > 0 } secret
            ? SHA256.HashData(Encoding.UTF8.GetBytes(secret))
            : await settings.GetOrAddKeyAsync(Setting, cancel);

    /// <summary>Hashes a personal number. Returns 0 if there is none.</summary>
    public long HashPersonalNumber(string? number) => KeyedHash('p', number);

    public long HashCardNumber(string? number) => KeyedHash('c', number);

    /// <summary>Returns the keys by which a person is matched.</summary>
    public static PersonKeys Keys(string name, KnownDay? born, string? memberNumber, long personal, long card) =>
        new(
            personal,
            card,
            memberNumber is null ? 0 : UnkeyedHash(SameWords.Normalize(memberNumber)),
            UnkeyedHash(SameWords.Normalize(name)),
            UnkeyedHash(TextFolding.Fold(name)),
            born
        );

    private long KeyedHash(char kind, string? number)
    {
        if (string.IsNullOrWhiteSpace(number))
            return 0;
        Span<byte> hash = stackalloc byte[HMACSHA256.HashSizeInBytes];
        HMACSHA256.HashData(
            key ?? throw new InvalidOperationException("The key for identity and card numbers has not been loaded."),
            Encoding.UTF8.GetBytes($"{kind}{string.Concat(number.Where(char.IsLetterOrDigit))}"),
            hash
        );
        return BinaryPrimitives.ReadInt64BigEndian(hash) is var found && found == 0 ? 1 : found;
    }

    /// <summary>Returns the FNV-1a hash. It needs no key, because the register stores names in plain text anyway.</summary>
    private static long UnkeyedHash(string text)
    {
        if (text.Length == 0)
            return 0;
        var hash = 14695981039346656037UL;
        foreach (var letter in text)
            hash = unchecked((hash ^ letter) * 1099511628211UL);
        return unchecked((long)hash);
    }
}
