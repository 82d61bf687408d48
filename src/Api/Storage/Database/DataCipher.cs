using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Text;
using Procedures.Api.Storage.Encryption;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Encrypts the values of each <see cref="EncryptedColumn"/>. Without keys, it leaves them as they are.
/// An encrypted value is a mark, the number of its key and an <see cref="AesBox"/>. A text column holds that in Base64, after a mark of its own.
/// </summary>
public sealed class DataCipher
{
    private const string TextMark = "encrypted:";

    private static ReadOnlySpan<byte> Mark => [0xFE, (byte)'E', (byte)'N', 1];

    /// <summary>Set when the storage is prepared, before anything is read.</summary>
    internal DataKeys Keys { get; set; } = DataKeys.None;

    internal bool IsOn => !Keys.All.IsEmpty;

    [return: NotNullIfNotNull(nameof(plain))]
    public string? Encrypt(string? plain)
    {
        if (!IsOn || plain is null)
            return plain;
        return TextMark + Convert.ToBase64String(Encrypt(Encoding.UTF8.GetBytes(plain)));
    }

    public string Decrypt(string stored)
    {
        if (!IsOn || !stored.StartsWith(TextMark, StringComparison.Ordinal))
            return stored;
        return Encoding.UTF8.GetString(Decrypt(Convert.FromBase64String(stored[TextMark.Length..])));
    }

    internal byte[] Encrypt(byte[] plain)
    {
        if (!IsOn)
            return plain;
        Span<byte> keyNumber = stackalloc byte[sizeof(ushort)];
        BinaryPrimitives.WriteUInt16BigEndian(keyNumber, (ushort)(Keys.All.Length - 1));
        return [.. Mark, .. keyNumber, .. AesBox.Seal(Keys.All[^1], plain)];
    }

    /// <exception cref="InvalidDataException">The value was changed, or belongs to a key that this host does not have.</exception>
    internal byte[] Decrypt(byte[] stored)
    {
        if (!IsOn || !stored.AsSpan().StartsWith(Mark))
            return stored;
        var content = stored.AsSpan(Mark.Length);
        if (!BinaryPrimitives.TryReadUInt16BigEndian(content, out var keyNumber) || keyNumber >= Keys.All.Length)
            throw new InvalidDataException(
                "A value has an unknown key. Restart this host if Database:Key was changed."
            );
        return AesBox.Open(Keys.All[keyNumber], content[sizeof(ushort)..])
            ?? throw new InvalidDataException("An encrypted value is damaged.");
    }
}
