using System.Globalization;
using SQLitePCL;

namespace Procedures.Api.Storage;

/// <summary>Gives values to a prepared statement of SQLite; each answers SQLite's result.</summary>
internal static class SqliteValues
{
    public static int Bind(sqlite3_stmt statement, int at, object? value) => value switch
    {
        null => raw.sqlite3_bind_null(statement, at),
        string text => raw.sqlite3_bind_text(statement, at, text),
        int number => raw.sqlite3_bind_int(statement, at, number),
        long number => raw.sqlite3_bind_int64(statement, at, number),
        bool flag => raw.sqlite3_bind_int(statement, at, flag ? 1 : 0),
        byte[] { Length: 0 } => raw.sqlite3_bind_zeroblob(statement, at, 0),
        byte[] bytes => raw.sqlite3_bind_blob(statement, at, bytes),
        CaseId id => Bind(statement, at, id.Value),
        Guid id => Bind(statement, at, id),
        DateOnly day => Bind(statement, at, day),
        _ => throw new InvalidOperationException($"No column holds a {value.GetType().Name}."),
    };

    /// <summary>A value of a column, see <see cref="Statement.ListsOf"/>.</summary>
    /// <param name="before">the row whose value the statement still has in that place</param>
    public static int Bind(sqlite3_stmt statement, int at, Column column, Array list, int row, int? before) => column switch
    {
        Column.Case => Bind(statement, at, (Guid?[])list, row, before),
        Column.Int => Bind(statement, at, (int?[])list, row, before),
        Column.Long => Bind(statement, at, (long?[])list, row, before),
        Column.Str => Bind(statement, at, (string?[])list, row, before),
        Column.Day => Bind(statement, at, (DateOnly?[])list, row, before),
        Column.Bytes => Bind(statement, at, (byte[]?[])list, row, before),
        Column.Flag => Bind(statement, at, (bool?[])list, row, before),
    };

    private static int Bind<T>(sqlite3_stmt statement, int at, T[] list, int row, int? before) =>
        before is { } known && EqualityComparer<T>.Default.Equals(list[known], list[row]) ? raw.SQLITE_OK : Bind(statement, at, list[row]);

    private static int Bind(sqlite3_stmt statement, int at, Guid id)
    {
        Span<byte> bytes = stackalloc byte[16];
        id.TryWriteBytes(bytes, bigEndian: true, out _);
        return raw.sqlite3_bind_blob(statement, at, bytes);
    }

    private static int Bind(sqlite3_stmt statement, int at, DateOnly day)
    {
        // yyyy-MM-dd
        Span<byte> text = stackalloc byte[10];
        day.TryFormat(text, out _, "O", CultureInfo.InvariantCulture);
        return raw.sqlite3_bind_text(statement, at, text);
    }
}
