using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// The rows of a table, read from a database of any data format without migrating it. The table has the columns that
/// both the database and
/// this program know, and none if the database lacks the table.
/// </summary>
internal sealed class StoredTable
{
    private static readonly Statement SqliteColumns = new("select name from pragma_table_info($1:text)");
    private static readonly Statement PostgresColumns = new(
        """
        select cast(column_name as text) from information_schema.columns
        where table_name = $1:text and table_schema = coalesce($2:text, current_schema())
        """
    );

    private readonly string name;
    private readonly Dictionary<string, Column> types;

    private StoredTable(string name, Dictionary<string, Column> types) => (this.name, this.types) = (name, types);

    public List<ImmutableDictionary<string, object?>> Rows { get; } = [];

    /// <param name="schema">the PostgreSQL schema; null for the current one</param>
    /// <param name="onlyColumns">the columns to read; without any, all are read</param>
    public static async Task<StoredTable> ReadAsync(
        IStore store,
        string? schema,
        string name,
        string filter = "true",
        params string[] onlyColumns
    )
    {
        var table = new StoredTable(name, await TypesAsync(store, schema, name));
        string[] columns = [.. table.types.Keys.Where(column => onlyColumns is [] || onlyColumns.Contains(column))];
        if (columns is [])
            return table;
        var source = schema is null ? name : $"{schema}.{name}";
        var select = new Statement($"select {Quoted(columns)} from {source} where {filter}");
        table.Rows.AddRange(await store.ListAsync(select.With(), Read));
        return table;

        ImmutableDictionary<string, object?> Read(Row row) =>
            columns
                .Index()
                .ToImmutableDictionary(
                    column => column.Item,
                    object? (column) =>
                        row.IsNull(column.Index) ? null : row.Value(column.Index, table.types[column.Item])
                );
    }

    public bool HasColumn(string column) => types.ContainsKey(column);

    /// <summary>Inserts the values for which the table has a column.</summary>
    public Call BuildInsertCall(IReadOnlyDictionary<string, object?> row)
    {
        string[] columns = [.. types.Keys.Where(row.ContainsKey)];
        var parameters = string.Join(", ", columns.Select((_, index) => $"${index + 1}"));
        var insert = new Statement(
            $"insert into {name} ({Quoted(columns)}) values ({parameters})",
            [.. columns.Select(column => types[column])]
        );
        return insert.With([.. columns.Select(column => row[column])]);
    }

    /// <summary>Leaves only these rows in the table, if the database has it.</summary>
    public IEnumerable<Call> BuildReplaceCalls(IEnumerable<IReadOnlyDictionary<string, object?>> rows) =>
        types.Count == 0 ? [] : [new Statement($"delete from {name}").With(), .. rows.Select(BuildInsertCall)];

    private static async Task<Dictionary<string, Column>> TypesAsync(IStore store, string? schema, string name)
    {
        var read = store is SqliteStore ? SqliteColumns.With(name) : PostgresColumns.With(name, schema);
        var stored = await store.ListAsync(read, row => row.Text(0));
        await using var db = store.Open();
        var known = BackupTable.From(db.Model.GetEntityTypes().Single(table => table.GetTableName() == name));
        return known
            .Columns.Zip(known.Types, (column, type) => (Name: column.Trim('"'), Type: type))
            .Where(column => stored.Contains(column.Name))
            .ToDictionary();
    }

    private static string Quoted(string[] columns) => string.Join(", ", columns.Select(column => $"\"{column}\""));
}
