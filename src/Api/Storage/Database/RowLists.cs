namespace Procedures.Api.Storage.Database;

/// <summary>The common cases of reading: one statement, whose rows become a list or one value.</summary>
internal static class RowLists
{
    public static async Task<List<T>> ListAsync<T>(
        this IDatabase database,
        Call call,
        Func<Row, T> read,
        CancellationToken cancel = default
    )
    {
        var rows = new List<T>();
        await database.ReadAsync(cancel, new Query(call, row => rows.Add(read(row))));
        return rows;
    }

    public static async Task<List<T>> ListAsync<T>(this ITransaction transaction, Call call, Func<Row, T> read)
    {
        var rows = new List<T>();
        await transaction.ReadAsync(new Query(call, row => rows.Add(read(row))));
        return rows;
    }

    /// <summary>For a statement that always has one row, such as a count.</summary>
    public static async Task<T> SingleAsync<T>(
        this IDatabase database,
        Call call,
        Func<Row, T> read,
        CancellationToken cancel = default
    ) => (await database.ListAsync(call, read, cancel)).Single();

    /// <summary>For a statement that has one row or none. Without a row, the result is the type's default.</summary>
    public static async Task<T?> OneAsync<T>(
        this IDatabase database,
        Call call,
        Func<Row, T> read,
        CancellationToken cancel = default
    ) => (await database.ListAsync(call, read, cancel)).LastOrDefault();

    public static async Task<T?> OneAsync<T>(this ITransaction transaction, Call call, Func<Row, T> read) =>
        (await transaction.ListAsync(call, read)).LastOrDefault();

    public static async Task<bool> AnyAsync(this IDatabase database, Call call, CancellationToken cancel = default) =>
        (await database.ListAsync(call, _ => true, cancel)).Count > 0;

    /// <summary>Runs the queries together. If there are none, it does not call the database.</summary>
    public static Task ReadAllAsync(
        this IDatabase database,
        IEnumerable<Query> queries,
        CancellationToken cancel = default
    ) => queries.ToArray() is { Length: > 0 } all ? database.ReadAsync(cancel, all) : Task.CompletedTask;
}
