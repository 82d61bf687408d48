using System.Data.Common;
using Microsoft.Data.Sqlite;
using Npgsql;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Reads the schema version of a database. EF Core could do it too, but it builds its whole model first, which takes a third of the
/// start-up time.
/// </summary>
internal static class SchemaVersion
{
    private static readonly Statement Applied = new("""select max("MigrationId") from "__EFMigrationsHistory" """);

    /// <exception cref="ConfigurationFaultException">The database belongs to a newer program, and holds data that this one does not know.</exception>
    public static async Task<bool> IsCurrentAsync(IStore store, SqlMigrations migrations, CancellationToken cancel)
    {
        var applied = await ReadAsync(store, cancel);
        var latest = migrations.Ids[^1];
        if (string.CompareOrdinal(applied, latest) > 0)
            throw new ConfigurationFaultException(
                $"Cơ sở dữ liệu này của một phiên bản mới hơn ({applied}); chương trình này chỉ biết đến {latest}. Đề nghị cài phiên bản mới hơn, hoặc khôi phục bản sao lưu trước khi nâng cấp.",
                $"This database is from a newer version ({applied}); this program supports up to {latest}. "
                    + "Install the newer version, or restore a backup from before the upgrade."
            );
        return applied == latest;
    }

    /// <summary>Returns the latest applied migration, or null if this product has no database there.</summary>
    public static async Task<string?> ReadAsync(IStore store, CancellationToken cancel)
    {
        try
        {
            return await store.OneAsync(Applied.With(), row => row.TextOrNull(0), cancel);
        }
        catch (DbException absent) when (IsMissingTable(absent) || DatabaseFaults.IsMissingDatabase(absent))
        {
            return null;
        }
    }

    private static bool IsMissingTable(DbException fault) =>
        fault is SqliteException { SqliteErrorCode: SQLitePCL.raw.SQLITE_ERROR }
        || fault.SqlState == PostgresErrorCodes.UndefinedTable;
}
