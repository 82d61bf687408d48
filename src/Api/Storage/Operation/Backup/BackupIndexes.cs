using Microsoft.Data.Sqlite;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>An index that outgrows the cache makes each row slower than the one before. So a backup gets its indexes after its rows.</summary>
internal static class BackupIndexes
{
    private static readonly Statement ReadAll = new(
        "select name, sql from sqlite_master where type = 'index' and sql is not null"
    );

    /// <returns>the statements that create them again</returns>
    public static async Task<string[]> DropAsync(SqliteStore backup, CancellationToken cancel)
    {
        var indexes = await backup.ListAsync(ReadAll.With(), row => (Name: row.Text(0), Sql: row.Text(1)), cancel);
        await backup.WriteAsync(
            [.. indexes.Select(index => new Statement($"drop index \"{index.Name}\"").With())],
            cancel
        );
        return [.. indexes.Select(index => index.Sql)];
    }

    /// <summary>
    /// Creates the indexes on a plain connection, which sorts on the disk. The store would sort in memory.
    /// </summary>
    public static async Task CreateAsync(string file, string[] statements, CancellationToken cancel)
    {
        var settings = new SqliteConnectionStringBuilder { DataSource = file, Pooling = false };
        await using var connection = new SqliteConnection(settings.ConnectionString);
        await connection.OpenAsync(cancel);
        await using var command = new SqliteCommand(string.Join(";\n", statements), connection);
        await command.ExecuteNonQueryAsync(cancel);
    }
}
