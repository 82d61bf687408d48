using System.Security.Cryptography;
using System.Text;

namespace Procedures.Api.Storage.Database;

/// <summary>Values that the installation keeps for itself, shared by all hosts.</summary>
[Singleton]
public sealed class SettingStore(IDatabase database)
{
    internal const string SubjectKeySetting = "subject-key";
    private const int KeyBytes = 32;

    private static readonly Statement Read = new("select value from settings where name = $1:text");
    private static readonly Statement Put = new(
        "insert into settings (name, value) values ($1:text, $2:text) on conflict (name) do update set value = $2"
    );
    private static readonly Statement PutIfMissing = new(
        "insert into settings (name, value) values ($1:text, $2:text) on conflict (name) do nothing"
    );

    private byte[]? subjectKey;

    public async Task<string?> GetAsync(string name, CancellationToken cancel = default) =>
        await database.OneAsync(Read.With(name), row => row.Text(0), cancel);

    internal static async Task<string?> GetAsync(ITransaction transaction, string name) =>
        (await transaction.ListAsync(Read.With(name), row => row.Text(0))).SingleOrDefault();

    public Task SetAsync(string name, string value, CancellationToken cancel = default) =>
        database.WriteAsync([BuildSetCall(name, value)], cancel);

    internal static Call BuildSetCall(string name, string value) => Put.With(name, value);

    /// <summary>Returns a call that leaves an existing value as it is.</summary>
    internal static Call BuildSetIfMissingCall(string name, string value) => PutIfMissing.With(name, value);

    /// <summary>Returns the stored value, or stores a new one. If several hosts race, all get the value of the first.</summary>
    public async Task<string> GetOrAddAsync(string name, Func<string> create, CancellationToken cancel = default)
    {
        if (await GetAsync(name, cancel) is { } existing)
            return existing;
        await database.WriteAsync([PutIfMissing.With(name, create())], cancel);
        return (await GetAsync(name, cancel))!;
    }

    /// <summary>A random key that is made at its first use and stored encrypted. <see cref="Operation.Encryption.EncryptedColumn"/> must list its name.</summary>
    public async Task<byte[]> GetOrAddKeyAsync(string name, CancellationToken cancel = default)
    {
        var stored = await GetOrAddAsync(name, NewKey, cancel);
        return Convert.FromBase64String(database.Cipher.Decrypt(stored));

        string NewKey() => database.Cipher.Encrypt(Convert.ToBase64String(RandomNumberGenerator.GetBytes(KeyBytes)));
    }

    /// <summary>The key of the hashes in open_subjects. Without it, the table does not reveal whom a case is about.</summary>
    public byte[] SubjectKey =>
        subjectKey
        ?? throw new InvalidOperationException("The settings cannot be read until the host has prepared its storage.");

    /// <summary>Derives a key that lasts as long as the installation's data. It reveals nothing about any other key.</summary>
    public byte[] KeyFor(string purpose) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, SubjectKey, KeyBytes, info: Encoding.UTF8.GetBytes(purpose));

    internal async Task LoadAsync(CancellationToken cancel) =>
        subjectKey = await GetOrAddKeyAsync(SubjectKeySetting, cancel);
}
