using System.Security.Cryptography;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Tests;

namespace Procedures.Api.Tests.Database;

[Trait("group", "slow")]
public sealed class EncryptedFileTests : IDisposable
{
    private const string Key = "một khóa đủ dài để thử 0123456789";

    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory, InlineData(0), InlineData(1), InlineData(65_536), InlineData(3_000_001)]
    public void An_encrypted_file_is_decrypted_with_its_key(int size)
    {
        var clear = RandomNumberGenerator.GetBytes(size);
        var file = Write(clear);
        EncryptedFile.IsEncrypted(file).ShouldBeTrue();
        EncryptedFile.CanOpen(file, Key).ShouldBeTrue();
        Read(file, Key).ShouldBe(clear);
    }

    [Fact]
    public void With_another_key_nothing_is_read()
    {
        var file = Write(RandomNumberGenerator.GetBytes(100_000));
        EncryptedFile.CanOpen(file, Key + "x").ShouldBeFalse();
        Should.Throw<InvalidDataException>(() => Read(file, Key + "x"));
    }

    [Fact]
    public void A_truncated_or_altered_file_is_rejected()
    {
        var whole = File.ReadAllBytes(Write(RandomNumberGenerator.GetBytes(300_000)));
        File.WriteAllBytes(folder.File("cut"), whole[..^1000]);
        Should.Throw<InvalidDataException>(() => Read(folder.File("cut"), Key));
        whole[200_000] ^= 1;
        File.WriteAllBytes(folder.File("changed"), whole);
        Should.Throw<InvalidDataException>(() => Read(folder.File("changed"), Key));
    }

    [Fact]
    public void A_plain_or_empty_file_is_not_recognised_as_encrypted()
    {
        File.WriteAllBytes(folder.File("plain"), "SQLite format 3\0"u8.ToArray());
        EncryptedFile.IsEncrypted(folder.File("plain")).ShouldBeFalse();
        File.WriteAllBytes(folder.File("empty"), []);
        EncryptedFile.IsEncrypted(folder.File("empty")).ShouldBeFalse();
    }

    private string Write(byte[] clear)
    {
        using var from = new MemoryStream(clear);
        using var to = File.Create(folder.File("written"));
        EncryptedFile.Write(from, to, Key);
        return folder.File("written");
    }

    private static byte[] Read(string file, string key)
    {
        using var from = File.OpenRead(file);
        using var to = new MemoryStream();
        EncryptedFile.Read(from, to, key);
        return to.ToArray();
    }
}
