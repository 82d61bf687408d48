using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Storage.Reports.Search;

namespace Procedures.Api.Storage.Operation.Encryption;

/// <summary>Opens a database with Database:Key, and re-encrypts it with a new key.</summary>
public sealed class DatabaseEncryption
{
    internal const string KeysSetting = "data-keys";

    /// <summary>
    /// This setting exists once the <see cref="PersonalColumns"/> are encrypted. Earlier releases left those readable.
    /// </summary>
    internal const string PersonalSetting = "personal-columns";

    private static readonly Statement DropKeys = new(
        $"delete from settings where name in ('{KeysSetting}', '{PersonalSetting}')"
    );

    private static readonly Call MarkPersonal = SettingStore.BuildSetCall(PersonalSetting, "encrypted");

    private readonly IStore store;
    private readonly SettingStore settings;
    private readonly DatabaseKey key;

    internal DatabaseEncryption(IStore store, DatabaseKey key)
    {
        this.store = store;
        this.key = key;
        settings = new(store);
    }

    /// <summary>The settings have a key, but the database is not encrypted yet.</summary>
    public bool IsPending => key.IsSet && !store.Cipher.IsOn;

    /// <summary>A host must not write plain data while its operator believes that it is encrypted.</summary>
    public void ThrowIfPending()
    {
        if (IsPending)
            throw DatabaseKey.NotEncryptedYet();
    }

    /// <summary>Encrypts everything with a new data key under Database:Key, in one transaction. It can be run again after an interruption.</summary>
    public async Task ChangeKeyAsync()
    {
        var newKey = key.Value ?? throw DatabaseKey.NoNewKey();
        await store.MigrateAsync();
        var stored = await settings.GetAsync(KeysSetting);
        if (stored is not null)
            store.Cipher.Keys = DataKeys.Unwrap(stored, key.Old) ?? Unwrap(stored);
        await EncryptPersonalColumnsAsync();
        var keys = store.Cipher.Keys.WithNewKey();
        await RewriteAsync(stored, keys, SettingStore.BuildSetCall(KeysSetting, keys.Wrap(newKey)), MarkPersonal);
        await OldValues.EraseAsync(store);
    }

    /// <summary>Gives the store its keys. A database that nobody has used yet gets its first one.</summary>
    internal async Task UnlockAsync(CancellationToken cancel)
    {
        // The first start writes the subject key right after this method, so a database without it is new.
        var isNew = await settings.GetAsync(SettingStore.SubjectKeySetting, cancel) is null;
        var stored =
            isNew && key.Value is { } first
                ? await settings.GetOrAddAsync(KeysSetting, () => DataKeys.None.WithNewKey().Wrap(first), cancel)
                : await settings.GetAsync(KeysSetting, cancel);
        if (stored is not null)
            store.Cipher.Keys = Unwrap(stored);
        if (await EncryptPersonalColumnsAsync() && !isNew)
            await OldValues.EraseAsync(store);
    }

    /// <summary>Decrypts the whole database. It is for a test copy, which must open without the real key.</summary>
    internal async Task DecryptAsync(CancellationToken cancel)
    {
        if (await settings.GetAsync(KeysSetting, cancel) is not { } stored)
            return;
        store.Cipher.Keys = Unwrap(stored);
        await EncryptPersonalColumnsAsync();
        await RewriteAsync(stored, DataKeys.None, DropKeys.With());
    }

    /// <summary>Encrypts what an earlier release left readable, once and in one transaction.</summary>
    /// <returns>false if there was nothing to do</returns>
    private async Task<bool> EncryptPersonalColumnsAsync()
    {
        if (!store.Cipher.IsOn || await settings.GetAsync(PersonalSetting) is not null)
            return false;
        return await store.RunAsync(
            async transaction =>
            {
                await AuditLog.LockAsync(transaction);
                // another host may have been first
                if (await SettingStore.GetAsync(transaction, PersonalSetting) is not null)
                    return false;
                foreach (var column in PersonalColumns.All)
                    await column.RewriteAsync(transaction, from: new DataCipher(), to: store.Cipher);
                await transaction.CommitAsync([MarkPersonal]);
                return true;
            },
            alone: true
        );
    }

    private DataKeys Unwrap(string stored) =>
        DataKeys.Unwrap(stored, key.Value) ?? throw (key.IsSet ? DatabaseKey.Wrong() : DatabaseKey.Missing());

    /// <param name="storedBefore">the wrapped keys from which <paramref name="keys"/> were made</param>
    private async Task RewriteAsync(string? storedBefore, DataKeys keys, params Call[] keySettingCalls)
    {
        var newCipher = new DataCipher { Keys = keys };
        store.Cipher.Keys = await store.RunAsync(
            async transaction =>
            {
                await AuditLog.LockAsync(transaction);
                if (await SettingStore.GetAsync(transaction, KeysSetting) != storedBefore)
                    throw new ConfigurationFaultException(
                        "Một lệnh khác vừa đổi khóa.",
                        "Another command has just changed the key."
                    );
                foreach (var column in EncryptedColumn.All)
                    await column.RewriteAsync(transaction, store.Cipher, newCipher);
                await transaction.CommitAsync([
                    .. SearchQueue.BuildClearCalls(store),
                    .. ReportIndexer.ClearCalls,
                    .. keySettingCalls,
                ]);
                return keys;
            },
            alone: true
        );
    }
}
