using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.Encryption;

/// <summary>
/// Erases the old values of encrypted columns. Both databases keep overwritten values in the free space of their files.
/// PostgreSQL also keeps samples as statistics.
/// </summary>
internal static class OldValues
{
    private static readonly (string Table, string Name)[] Columns =
    [
        .. EncryptedColumn.All.Select(column => (column.Table, column.Name)),
        ("search_texts", "terms"),
        ("report_cases", "content"),
    ];

    public static async Task EraseAsync(IStore store)
    {
        var tables = string.Join(", ", Columns.Select(column => column.Table).Distinct());
        string[] statements =
            store is SqliteStore
                ? ["vacuum", "pragma wal_checkpoint(truncate)"]
                : [$"vacuum (full, analyze) {tables}", .. Columns.Select(DropStaleSamples), "vacuum full pg_statistic"];
        await using var db = store.Open();
        db.Database.SetCommandTimeout(0);
        foreach (var statement in statements)
            await db.Database.ExecuteSqlRawAsync(statement);
    }

    /// <summary>
    /// "analyze" leaves the statistics of an empty table as they were, and only a superuser may delete them.
    /// Giving a column its own type again drops its statistics and those of its indexes.
    /// </summary>
    private static string DropStaleSamples((string Table, string Name) column) =>
        $"""
            do $$ declare own_type text; begin
                select concat(format_type(atttypid, atttypmod), ' collate ' || nullif(attcollation, 0)::regcollation)
                into own_type
                from pg_attribute join pg_stats using (attname)
                where attrelid = '{column.Table}'::regclass and attname = '{column.Name}'
                    and schemaname = current_schema and tablename = '{column.Table}';
                if found and not exists (select from {column.Table}) then
                    execute 'alter table {column.Table} alter {column.Name} type ' || own_type;
                end if;
            end $$
            """;
}
