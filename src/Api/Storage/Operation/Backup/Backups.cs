using System.Data;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// Writes and restores backups. A backup is a SQLite file for either kind of database. It needs no tools on the server, can be verified in
/// place, and can be restored into either kind. It is a snapshot, and writing it blocks nobody. It is encrypted if the settings have a key.
/// A database with restricted cases cannot be backed up without a key.
/// </summary>
public sealed class Backups
{
    private const string LogSuffix = "-wal";

    private readonly IStore store;
    private readonly BackupKey key;
    private readonly DatabaseKey databaseKey;
    private readonly CommandProgress progress;

    internal Backups(IStore store, BackupKey key, DatabaseKey databaseKey, CommandProgress progress)
    {
        this.store = store;
        this.key = key;
        this.databaseKey = databaseKey;
        this.progress = progress;
    }

    // every host writes some settings when it starts
    private static readonly Statement AnySetting = new("select 1 from settings limit 1");

    private static readonly Statement AnyRestricted = new(
        $"select 1 from {CaseRows.ForSystem} where {ByClass.NeedToKnow} limit 1"
    );

    /// <summary>Writes the file completely or not at all. Never overwrites another file.</summary>
    /// <param name="forTests">makes a copy for trying the program out, without restricted cases, keys and passwords</param>
    /// <returns>advice about the key, for whoever keeps the file</returns>
    public async Task<Text> WriteAsync(string file, bool forTests = false, CancellationToken cancel = default)
    {
        if (store is SqliteStore { FileExists: true } stopped && await LacksRoomToOpenAsync(stopped, cancel))
            return await WriteFromCopyAsync(stopped, file, forTests, cancel);
        if (!await store.ExistsAsync(cancel))
            throw MissingDatabase();
        if (File.Exists(file))
            throw new ConfigurationFaultException(
                $"Đã có tệp {file}; đề nghị ghi tên khác.",
                $"The file {file} already exists. Choose a different name."
            );
        if (!key.IsSet && !forTests && await store.AnyAsync(AnyRestricted.With(), cancel))
            throw new ConfigurationFaultException(
                "Có hồ sơ hạn chế nên bản sao lưu phải được mã hóa. Đề nghị ghi Backup:Key vào cấu hình (một khóa tốt: openssl rand -base64 32) và cất khóa ở nơi khác.",
                "There are restricted cases, so the backup must be encrypted. "
                    + "Set Backup:Key (generate one with openssl rand -base64 32) and keep a copy of the key elsewhere."
            );
        var partialFile = file + ".part";
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            if (key.IsSet || forTests)
                await WorkFolders.WithFileAsync(store, plainFile =>
                    WritePartialFileAsync(plainFile, partialFile, forTests, cancel)
                );
            else
                await WritePartialFileAsync(partialFile, partialFile, forTests, cancel);
            DurableFile.Move(partialFile, file);
            return AdviceAboutKey(file);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ConfigurationFaultException(
                $"Không ghi được {file}: {failure.Message}",
                $"{file} cannot be written: {failure.Message}",
                failure
            );
        }
        finally
        {
            DeleteSqliteFiles(partialFile);
        }
    }

    /// <param name="plainFile">receives the unencrypted copy</param>
    private async Task WritePartialFileAsync(
        string plainFile,
        string partialFile,
        bool forTests,
        CancellationToken cancel
    )
    {
        // only its owner may read the file: it holds all the office's data and the keys of its sessions
        await using (File.Open(plainFile, OwnerOnly(FileMode.Create))) { }
        progress.Begin("Đang chép cơ sở dữ liệu", "Copying the database");
        if (store is SqliteStore sqlite)
            await sqlite.SaveAsync(plainFile, cancel);
        else
            await SaveFromPostgresAsync(plainFile, cancel);
        progress.Begin("Đang ghi tệp", "Writing the file");
        if (forTests)
            await TestCopy.MakeAsync(plainFile, databaseKey, cancel);
        if (key.Value is { } secret)
        {
            await using var from = File.OpenRead(plainFile);
            await using var to = File.Open(partialFile, OwnerOnly(FileMode.Create));
            EncryptedFile.Write(from, to, secret);
        }
        else if (plainFile != partialFile)
            await CopyFileAsync(plainFile, partialFile, cancel);
    }

    /// <summary>Even to read, SQLite needs a small file beside the database. While no host runs, a full disk has no room for it.</summary>
    private static async Task<bool> LacksRoomToOpenAsync(SqliteStore database, CancellationToken cancel)
    {
        try
        {
            await database.ExistsAsync(cancel);
            return false;
        }
        catch (SqliteException fault) when (fault.SqliteExtendedErrorCode == SQLitePCL.raw.SQLITE_IOERR_SHMSIZE)
        {
            return true;
        }
    }

    /// <summary>Copies the files of a database to a place where they can be opened. No host can start meanwhile.</summary>
    private async Task<Text> WriteFromCopyAsync(
        SqliteStore database,
        string file,
        bool forTests,
        CancellationToken cancel
    )
    {
        await database.ClaimAsync(cancel);
        Text? advice = null;
        await WorkFolders.WithFileAsync(database, async copy =>
        {
            await CopyFileAsync(database.File, copy, cancel);
            if (File.Exists(database.File + LogSuffix))
                await CopyFileAsync(database.File + LogSuffix, copy + LogSuffix, cancel);
            await using var copied = new SqliteStore(copy);
            advice = await new Backups(copied, key, databaseKey, progress).WriteAsync(file, forTests, cancel);
        });
        return advice!;
    }

    /// <summary>
    /// Reminds the operator of the key after every backup, because a lost key is otherwise noticed only when a restore is needed. Also
    /// mentions earlier keys while other files need them.
    /// </summary>
    private Text AdviceAboutKey(string file)
    {
        if (key.Value is not { } secret)
            return new(
                "Tệp này không mã hóa: ai có tệp đọc được mọi hồ sơ. Đề nghị ghi Backup:Key vào cấu hình.",
                "It is not encrypted: anyone who has the file can read every case. Set Backup:Key to encrypt backups."
            );
        var filesWithEarlierKey = Directory
            .EnumerateFiles(Path.GetDirectoryName(file)!, "*" + Path.GetExtension(file))
            .Count(other => NeedsAnotherKey(other, secret));
        var vi =
            "Đã mã hóa bằng Backup:Key. Mất khóa thì không ai khôi phục được: đề nghị cất khóa ở nơi khác máy chủ này.";
        var en =
            "It is encrypted with Backup:Key. It cannot be restored without the key, so keep a copy of the key on another machine.";
        return filesWithEarlierKey == 0
            ? new(vi, en)
            : new(
                $"{vi}\n{filesWithEarlierKey} tệp khác trong thư mục này cần khóa trước đây: đề nghị giữ cả khóa đó.",
                $"{en}\n{Plural.Format(filesWithEarlierKey, "other file")} in this folder {Plural.Word(filesWithEarlierKey, "needs", "need")} an earlier key. Keep that key too."
            );
    }

    private static bool NeedsAnotherKey(string file, string secret)
    {
        try
        {
            return EncryptedFile.IsEncrypted(file) && !EncryptedFile.CanOpen(file, secret);
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>
    /// Unpacks a backup as it is into an unused database. It may be of an earlier version, and of the other kind of database.
    /// A database in which people will work needs <see cref="Restoration"/>.
    /// </summary>
    public Task RestoreAsync(string file, CancellationToken cancel = default) =>
        RestoreAsync(file, _ => Task.CompletedTask, cancel);

    /// <param name="prepare">changes a copy of the backup, before that becomes the database</param>
    internal async Task RestoreAsync(string file, Func<IStore, Task> prepare, CancellationToken cancel = default)
    {
        if (!File.Exists(file))
            throw new ConfigurationFaultException($"Không có tệp {file}.", $"The file {file} does not exist.");
        await store.ClaimAsync(cancel);
        if (await IsUsedAsync(cancel))
            throw new ConfigurationFaultException(
                "Nơi khôi phục đã có dữ liệu. Đề nghị dừng mọi máy chủ rồi chạy “procedures set-aside”.",
                "A database already exists. Stop every host, and run “procedures set-aside”."
            );
        // the backup stays as it is: an earlier format is brought up to date in a copy
        var copy = store is SqliteStore sqliteStore ? sqliteStore.File + ".part" : Path.GetTempFileName();
        try
        {
            progress.Begin("Đang đọc tệp", "Reading the file");
            if (EncryptedFile.IsEncrypted(file))
                await DecryptAsync(file, copy);
            else
                await CopyFileAsync(file, copy, cancel);
            // a database file that was put aside after a power cut has its last steps in the log file beside it
            if (File.Exists(file + LogSuffix))
                await CopyFileAsync(file + LogSuffix, copy + LogSuffix, cancel);
            await using (var backup = new SqliteStore(copy))
            {
                if (!await IsBackupAsync(backup, cancel))
                    throw new ConfigurationFaultException(
                        $"{file} không phải bản sao lưu của chương trình này.",
                        $"{file} is not a Procedures backup."
                    );
                await backup.MigrateAsync(cancel);
                await RequireDatabaseKeyAsync(backup, file, cancel);
                await prepare(backup);
                if (store is not SqliteStore)
                    await FillPostgresAsync(backup, cancel);
            }
            if (store is not SqliteStore target)
                return;
            // otherwise the leftover log of a removed database would be applied to this one
            DeleteSqliteFiles(target.File, holdsLock: true);
            DurableFile.Move(copy, target.File);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ConfigurationFaultException(
                $"Không khôi phục được từ {file}: {failure.Message}",
                $"{file} cannot be restored: {failure.Message}",
                failure
            );
        }
        finally
        {
            DeleteSqliteFiles(copy);
        }
    }

    /// <summary>
    /// Checks the database key before anything is written. A database that was restored without its key could not be
    /// opened, and would block the next attempt.
    /// </summary>
    private async Task RequireDatabaseKeyAsync(SqliteStore backup, string file, CancellationToken cancel)
    {
        try
        {
            await new DatabaseEncryption(backup, databaseKey).UnlockAsync(cancel);
        }
        catch (ConfigurationFaultException locked)
        {
            throw new ConfigurationFaultException(
                $"{file} cần Database:Key của ngày sao lưu; đề nghị ghi khóa đó vào cấu hình. Chưa ghi gì vào cơ sở dữ liệu.",
                $"{file} needs the Database:Key it was made with. Add that key to the settings. Nothing was written.",
                locked
            );
        }
    }

    private async Task DecryptAsync(string file, string copy)
    {
        if (key.Value is not { } secret)
            throw new ConfigurationFaultException(
                $"{file} đã được mã hóa. Đề nghị ghi Backup:Key của ngày sao lưu vào cấu hình.",
                $"{file} is encrypted. Set Backup:Key to the key it was made with."
            );
        await using var from = File.OpenRead(file);
        await using var to = File.Open(copy, OwnerOnly(FileMode.Create));
        try
        {
            EncryptedFile.Read(from, to, secret);
        }
        catch (InvalidDataException unreadable)
        {
            throw new ConfigurationFaultException(
                $"Không đọc được {file} bằng Backup:Key trong cấu hình: khóa của ngày sao lưu là khóa khác, hoặc tệp không còn nguyên vẹn.",
                $"{file} cannot be read with the current Backup:Key. It was made with a different key, or the file is damaged.",
                unreadable
            );
        }
    }

    public static ConfigurationFaultException MissingDatabase() =>
        new(
            "Chưa có cơ sở dữ liệu ở nơi đã ghi. Đề nghị kiểm tra Database:Sqlite (--data) hoặc Database:Postgres (--postgres).",
            "No Procedures database was found. Check Database:Sqlite (--data) or Database:Postgres (--postgres)."
        );

    private async Task SaveFromPostgresAsync(string file, CancellationToken cancel)
    {
        if (!await store.IsCurrentAsync(cancel))
            throw new ConfigurationFaultException(
                "Cơ sở dữ liệu còn ở phiên bản trước; đề nghị sao lưu bằng chương trình của phiên bản đó, trước khi nâng cấp.",
                "The database is from an earlier version. Use that version to back it up before you upgrade."
            );
        string[] indexes;
        await using (var backup = new SqliteStore(file))
        {
            await backup.MigrateAsync(cancel);
            indexes = await BackupIndexes.DropAsync(backup, cancel);
            await CopyAsync(store, backup, cancel);
        }
        progress.Begin("Đang lập chỉ mục", "Building indexes");
        await BackupIndexes.CreateAsync(file, indexes, cancel);
    }

    private async Task FillPostgresAsync(SqliteStore backup, CancellationToken cancel)
    {
        await store.MigrateAsync(cancel);
        await CopyAsync(backup, store, cancel);
        // generated ids must continue after the last restored one
        await using var db = store.Open();
        foreach (var table in db.Model.GetEntityTypes())
        foreach (
            var column in table
                .GetProperties()
                .Where(column => column.ValueGenerated == ValueGenerated.OnAdd && column.ClrType == typeof(long))
        )
            await store.AnyAsync(
                new Statement(
                    $"select setval(pg_get_serial_sequence('{table.GetTableName()}', '{column.GetColumnName()}'), (select coalesce(max({column.GetColumnName()}), 0) + 1 from {table.GetTableName()}), false)"
                ).With(),
                cancel
            );
    }

    /// <summary>Copies a snapshot of every row of every table, in one transaction.</summary>
    private async Task CopyAsync(IStore from, IStore to, CancellationToken cancel)
    {
        await using var db = from.Open();
        var tables = db.Model.GetEntityTypes().Select(BackupTable.From).ToArray();
        // delete the rows that the migrations have inserted
        await to.WriteAsync([.. tables.Select(table => new Statement($"delete from {table.Name}").With())], cancel);
        await db.Database.OpenConnectionAsync(cancel);
        var connection = db.Database.GetDbConnection();
        await using var snapshot = await connection.BeginTransactionAsync(IsolationLevel.RepeatableRead, cancel);
        progress.Begin("Số dòng đã chép", "Rows copied");
        await to.ImportAsync(
            [
                .. tables.Select(table => new ImportTable(
                    table.Name,
                    table.Columns,
                    table.Types,
                    table.ReadRows(connection, snapshot).Select(CountRow)
                )),
            ],
            cancel
        );

        object?[] CountRow(object?[] row)
        {
            cancel.ThrowIfCancellationRequested();
            progress.Advance();
            return row;
        }
    }

    private static async Task<bool> IsBackupAsync(SqliteStore backup, CancellationToken cancel)
    {
        try
        {
            return await backup.ExistsAsync(cancel);
        }
        catch (SqliteException unreadable)
            when (unreadable.SqliteErrorCode is SQLitePCL.raw.SQLITE_CORRUPT or SQLitePCL.raw.SQLITE_NOTADB)
        {
            return false;
        }
    }

    private async Task<bool> IsUsedAsync(CancellationToken cancel)
    {
        if (store is SqliteStore sqliteStore)
            return sqliteStore.FileExists;
        if (!await store.ExistsAsync(cancel))
            return false;
        return await store.AnyAsync(AnySetting.With(), cancel);
    }

    internal static async Task CopyFileAsync(string file, string copy, CancellationToken cancel)
    {
        await using var from = File.OpenRead(file);
        await using var to = File.Open(copy, OwnerOnly(FileMode.Create));
        await from.CopyToAsync(to, cancel);
    }

    /// <summary>Returns options for a file that only its owner can read and write.</summary>
    internal static FileStreamOptions OwnerOnly(FileMode mode)
    {
        var options = new FileStreamOptions { Mode = mode, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        return options;
    }

    /// <summary>The names of a SQLite file and of its companion files.</summary>
    internal static string[] FilesOf(string file) => [file, file + LogSuffix, file + "-shm", file + "-journal"];

    /// <summary>Deletes a SQLite file and its companion files.</summary>
    /// <param name="holdsLock">we hold its lock, so the lock file stays</param>
    internal static void DeleteSqliteFiles(string file, bool holdsLock = false)
    {
        foreach (var part in FilesOf(file))
            File.Delete(part);
        if (!holdsLock)
            File.Delete(file + ".lock");
    }
}
