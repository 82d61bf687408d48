using Org.BouncyCastle.Bcpg;
using Org.BouncyCastle.Bcpg.OpenPgp;
using Org.BouncyCastle.Security;

namespace Procedures.Api.Storage.Backup;

/// <summary>A file that only who has its key can read: an OpenPGP message under AES-256, so that gpg --decrypt opens it too, should this program be lost.</summary>
internal static class EncryptedFile
{
    private const int Block = 1 << 16;

    /// <summary>How often the key is hashed, as RFC 4880 writes it: four million octets.</summary>
    private const int Hashed = 0xC0;

    /// <summary>Whether it begins as such a message does. A database begins with letters.</summary>
    public static bool Is(string file)
    {
        using var stream = File.OpenRead(file);
        // a session key behind a passphrase, with the old header and with the new one
        return stream.ReadByte() is 0x8C or 0xC3;
    }

    public static void Write(Stream clear, Stream target, string key)
    {
        var message = new PgpEncryptedDataGenerator(SymmetricKeyAlgorithmTag.Aes256, true, new SecureRandom());
        message.AddMethodUtf8(key.ToCharArray(), HashAlgorithmTag.Sha256, Hashed);
        using var encrypted = message.Open(target, new byte[Block]);
        using var content = new PgpLiteralDataGenerator().Open(
            encrypted,
            PgpLiteralData.Binary,
            "procedures.db",
            DateTime.UnixEpoch,
            new byte[Block]
        );
        clear.CopyTo(content, Block);
    }

    /// <summary>Whether the key is its own; of the rest of the file nothing is read.</summary>
    public static bool Opens(string file, string key)
    {
        using var stream = File.OpenRead(file);
        return Open(stream, key) is not null;
    }

    /// <exception cref="InvalidDataException">The key is another one, or the file is not whole.</exception>
    public static void Read(Stream file, Stream clear, string key)
    {
        try
        {
            if (
                Open(file, key) is var (message, content)
                && new PgpObjectFactory(content).NextPgpObject() is PgpLiteralData data
            )
            {
                data.GetInputStream().CopyTo(clear, Block);
                if (message.Verify())
                    return;
            }
        }
        catch (Exception unread) when (unread is PgpException or EndOfStreamException)
        {
            throw new InvalidDataException("It cannot be read with this key.", unread);
        }
        throw new InvalidDataException("It cannot be read with this key.");
    }

    private static (PgpPbeEncryptedData Message, Stream Content)? Open(Stream file, string key)
    {
        try
        {
            return
                new PgpObjectFactory(file).NextPgpObject() is PgpEncryptedDataList { Count: > 0 } list
                && list[0] is PgpPbeEncryptedData message
                ? (message, message.GetDataStreamUtf8(key.ToCharArray()))
                : null;
        }
        catch (PgpException)
        {
            return null;
        }
    }
}
