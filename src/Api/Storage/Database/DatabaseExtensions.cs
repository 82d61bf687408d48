namespace Procedures.Api.Storage.Database;

/// <summary>Shortcuts for running one statement, and for collecting its rows into a list or one value.</summary>
internal static class DatabaseExtensions
{
    /// <summary>For code that can read either inside a transaction or, as here, outside one.</summary>
    public static Func<Query[], Task> Reader(this IDatabase database, CancellationToken cancel = default) =>
        queries => database.ReadAsync(cancel, queries);

    public static async Task<List<T>> ListAsync<T>(this Func<Query[], Task> reader, Call call, Func<Row, T> read)
    {
        var rows = new List<T>();
        await reader([new Query(call, row => rows.Add(read(row)))]);
        return rows;
    }

    public static Task<List<T>> ListAsync<T>(
        this IDatabase database,
        Call call,
        Func<Row, T> read,
        CancellationToken cancel = default
    ) => database.Reader(cancel).ListAsync(call, read);

    public static Task<List<T>> ListAsync<T>(this ITransaction transaction, Call call, Func<Row, T> read) =>
        ListAsync(transaction.ReadAsync, call, read);

    /// <summary>For a statement that always has one row, such as a count.</summary>
    public static async Task<T> SingleAsync<T>(
        this IDatabase database,
        Call call,
        Func<Row, T> read,
        CancellationToken cancel = default
    ) => (await database.ListAsync(call, read, cancel)).Single();

    /// <summary>Returns the only row, or the last of several. Without a row, the result is the type's default.</summary>
    public static async Task<T?> OneAsync<T>(
        this IDatabase database,
        Call call,
        Func<Row, T> read,
        CancellationToken cancel = default
    ) => (await database.ListAsync(call, read, cancel)).LastOrDefault();

    public static async Task<T?> OneAsync<T>(this ITransaction transaction, Call call, Func<Row, T> read) =>
        (await transaction.ListAsync(call, read)).LastOrDefault();

    public static async Task<T?> OneAsync<T>(this Func<Query[], Task> reader, Call call, Func<Row, T> read) =>
        (await reader.ListAsync(call, read)).LastOrDefault();

    public static async Task<bool> AnyAsync(this IDatabase database, Call call, CancellationToken cancel = default) =>
        (await database.ListAsync(call, _ => true, cancel)).Count > 0;

    /// <summary>Runs the queries together. If there are none, it does not call the database.</summary>
    public static Task ReadAllAsync(
        this IDatabase database,
        IEnumerable<Query> queries,
        CancellationToken cancel = default
    ) => queries.ToArray() is { Length: > 0 } all ? database.ReadAsync(cancel, all) : Task.CompletedTask;

    /// <summary>Commits one statement, and returns whether it changed a row.</summary>
    public static async Task<bool> TryWriteAsync(
        this IDatabase database,
        Call call,
        CancellationToken cancel = default
    ) => await database.WriteAsync([call], cancel) is [> 0];

    /// <summary>Commits one statement with a "returning" clause, and returns its rows.</summary>
    public static Task<List<T>> WriteReturningAsync<T>(
        this IDatabase database,
        Call call,
        Func<Row, T> read,
        CancellationToken cancel
    ) =>
        database.RunAsync(
            async transaction =>
            {
                var rows = await transaction.ListAsync(call, read);
                await transaction.CommitAsync([]);
                return rows;
            },
            alone: true,
            cancel
        );
}
