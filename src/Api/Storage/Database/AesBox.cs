using System.Security.Cryptography;

namespace Procedures.Api.Storage.Database;

/// <summary>AES-256-GCM with a random nonce. A box is the nonce, the tag and the ciphertext, in this order.</summary>
internal static class AesBox
{
    public const int KeyBytes = 32;

    private const int NonceBytes = 12;
    private const int TagBytes = 16;
    private const int Overhead = NonceBytes + TagBytes;

    public static byte[] Seal(byte[] key, ReadOnlySpan<byte> plain)
    {
        var box = new byte[Overhead + plain.Length];
        var nonce = box.AsSpan(..NonceBytes);
        RandomNumberGenerator.Fill(nonce);
        using var aes = new AesGcm(key, TagBytes);
        aes.Encrypt(nonce, plain, ciphertext: box.AsSpan(Overhead..), tag: box.AsSpan(NonceBytes..Overhead));
        return box;
    }

    /// <summary>Null when the key is wrong or the box was changed.</summary>
    public static byte[]? Open(byte[] key, ReadOnlySpan<byte> box)
    {
        if (box.Length < Overhead)
            return null;
        var plain = new byte[box.Length - Overhead];
        using var aes = new AesGcm(key, TagBytes);
        try
        {
            aes.Decrypt(nonce: box[..NonceBytes], ciphertext: box[Overhead..], tag: box[NonceBytes..Overhead], plain);
            return plain;
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }
}
