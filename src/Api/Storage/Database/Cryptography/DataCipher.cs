using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;

namespace Procedures.Api.Storage.Database.Cryptography;

/// <summary>
/// Encrypts the values of each <c>EncryptedColumn</c>. Without keys, it leaves them as they are.
/// An encrypted value is a mark, the number of its key and an <see cref="AesBox"/>. A text column holds that in Base64, after a mark of its own.
/// </summary>
public sealed class DataCipher
{
    internal const string TextMark = "encrypted:";

    /// <summary>Texts are padded to a multiple of this, or their length would tell one name from another.</summary>
    private const int TextBlock = 64;

    private const int WordHashBytes = 6;

    private PersonAliases? aliases;
    private byte[] nonceKey = [];
    private byte[] wordKey = [];

    private static ReadOnlySpan<byte> Mark => [0xFE, (byte)'E', (byte)'N', 1];

    /// <summary>Set when the storage is prepared, before anything is read.</summary>
    internal DataKeys Keys
    {
        get;
        set
        {
            aliases = value.All.IsEmpty ? null : new(value.Derived("aliases"));
            nonceKey = value.All.IsEmpty ? [] : value.Derived("nonces");
            wordKey = value.All.IsEmpty ? [] : value.Derived("words");
            field = value;
        }
    } = DataKeys.None;

    internal bool IsOn => !Keys.All.IsEmpty;

    [return: NotNullIfNotNull(nameof(plain))]
    public string? Encrypt(string? plain) => IsOn && plain is not null ? AsText(Encrypt(Padded(plain))) : plain;

    [return: NotNullIfNotNull(nameof(stored))]
    public string? Decrypt(string? stored)
    {
        if (!IsOn || stored is null || !IsEncrypted(stored))
            return stored;
        var padded = Decrypt(Convert.FromBase64String(stored[TextMark.Length..]));
        return Encoding.UTF8.GetString(padded.AsSpan().TrimEnd((byte)0));
    }

    /// <summary>For a column that also has plain rows. A text that only looks encrypted is encrypted too, so that it stays text.</summary>
    internal string EncryptIf(bool isSecret, string plain) => isSecret || IsEncrypted(plain) ? Encrypt(plain) : plain;

    /// <summary>Equal texts give equal values, so SQL can compare them.</summary>
    internal string EncryptRepeatably(string plain) => IsOn ? AsText(EncryptRepeatably(Padded(plain), "")) : plain;

    /// <summary>Equal bytes give equal values, but only within one context.</summary>
    internal byte[] EncryptRepeatably(byte[] plain, string context)
    {
        if (!IsOn)
            return plain;
        byte[] both = [.. Encoding.UTF8.GetBytes(context), 0, .. plain];
        return Marked(AesBox.Seal(Keys.All[^1], plain, derivedNonce: HMACSHA256.HashData(nonceKey, both)));
    }

    /// <summary>A word as the search index holds it. Equal words give equal hashes.</summary>
    internal string HashOfWord(string word) =>
        IsOn ? Convert.ToHexStringLower(Hashes.Keyed(wordKey, Encoding.UTF8.GetBytes(word)), 0, WordHashBytes) : word;

    /// <summary>
    /// A short hash of a row of the search index. It is keyed, so nobody can use it to check a guess of the text.
    /// </summary>
    internal long SealOf(string text, string terms) =>
        BinaryPrimitives.ReadInt64BigEndian(Hashes.Keyed(wordKey, Encoding.UTF8.GetBytes($"{terms}\n{text}")));

    /// <summary>For a column that must hold JSON: an object becomes a JSON string.</summary>
    internal string EncryptJson(string json) => IsOn ? $"\"{Encrypt(json)}\"" : json;

    internal string DecryptJson(string stored) => IsOn && stored is ['"', .. var text, '"'] ? Decrypt(text) : stored;

    /// <summary>The number under which a restricted case or a sanction names a person.</summary>
    internal PersonId AliasOf(PersonId person) => aliases?.Get(person) ?? person;

    internal PersonId PersonBehind(PersonId stored) => aliases?.PersonBehind(stored) ?? stored;

    internal PersonId? PersonBehind(PersonId? stored) => stored is { } person ? PersonBehind(person) : null;

    internal byte[] Encrypt(byte[] plain) => IsOn ? Marked(AesBox.Seal(Keys.All[^1], plain)) : plain;

    /// <exception cref="InvalidDataException">The value was changed, or belongs to a key that this host does not have.</exception>
    internal byte[] Decrypt(byte[] stored)
    {
        if (!IsOn || !stored.AsSpan().StartsWith(Mark))
            return stored;
        var content = stored.AsSpan(Mark.Length);
        if (!BinaryPrimitives.TryReadUInt16BigEndian(content, out var keyNumber) || keyNumber >= Keys.All.Length)
            throw new InvalidDataException(
                "A value is encrypted with an unknown key. Restart this host if Database:Key was changed."
            );
        return AesBox.Open(Keys.All[keyNumber], content[sizeof(ushort)..])
            ?? throw new InvalidDataException("An encrypted value is damaged.");
    }

    private static bool IsEncrypted(string text) => text.StartsWith(TextMark, StringComparison.Ordinal);

    private static string AsText(byte[] encrypted) => TextMark + Convert.ToBase64String(encrypted);

    private static byte[] Padded(string text)
    {
        var blocks = Encoding.UTF8.GetByteCount(text) / TextBlock + 1;
        var padded = new byte[blocks * TextBlock];
        Encoding.UTF8.GetBytes(text, padded);
        return padded;
    }

    private byte[] Marked(byte[] box)
    {
        Span<byte> keyNumber = stackalloc byte[sizeof(ushort)];
        BinaryPrimitives.WriteUInt16BigEndian(keyNumber, (ushort)(Keys.All.Length - 1));
        return [.. Mark, .. keyNumber, .. box];
    }
}
