using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>Moves a database out of the way, so that a backup can be restored in its place. It deletes nothing, and needs no key.</summary>
public sealed class DatabaseArchiver(IDatabase database, TimeProvider time)
{
    private static readonly Statement ReadTables = new(
        "select quote_ident(tablename) from pg_tables where schemaname = current_schema() and pg_has_role(tableowner, 'usage')"
    );

    // a command that is still reading would otherwise keep us waiting for ever
    private static readonly Statement LimitWaiting = new("select set_config('lock_timeout', '30s', true)");

    /// <returns>where the data is now</returns>
    public async Task<Text> RunAsync()
    {
        var name = SetAsideDatabase.NameAt(time.GetUtcNow());
        var moved = database is SqliteStore sqlite ? await MoveFilesAsync(sqlite, name) : await MoveTablesAsync(name);
        return moved ?? new("Không có cơ sở dữ liệu nào cần chuyển đi.", "There is no database to set aside.");
    }

    private static async Task<Text?> MoveFilesAsync(SqliteStore store, string name)
    {
        await store.ClaimAsync(CancellationToken.None);
        var file = Path.GetFullPath(store.File);
        if (!File.Exists(file))
            return null;
        var folder = Directory.CreateDirectory(Path.Combine(Path.GetDirectoryName(file)!, name)).FullName;
        foreach (var part in Backups.FilesOf(file).Where(File.Exists))
            File.Move(part, Path.Combine(folder, Path.GetFileName(part)));
        return new($"Đã chuyển cơ sở dữ liệu vào thư mục {folder}.", $"The database is now in the folder {folder}.");
    }

    /// <summary>
    /// Moves the tables to a new schema, because the owner of a database may create a schema, but often not another
    /// database. All tables move in one transaction.
    /// </summary>
    private async Task<Text?> MoveTablesAsync(string schema)
    {
        if (!await ((IStore)database).ExistsAsync())
            return null;
        var tables = await database.ListAsync(ReadTables.With(), row => row.Text(0));
        await database.WriteAsync([
            LimitWaiting.With(),
            new Statement($"create schema {schema}").With(),
            .. tables.Select(table => new Statement($"alter table {table} set schema {schema}").With()),
        ]);
        return new($"Đã chuyển các bảng vào schema {schema}.", $"The tables are now in the schema {schema}.");
    }
}
