using System.Buffers.Binary;
using SQLitePCL;

namespace Procedures.Api.Storage.Database;

/// <summary>Binds values to a prepared SQLite statement. Each method returns SQLite's result code.</summary>
internal static class SqliteValues
{
    public static int Bind(sqlite3_stmt statement, int at, object? value) =>
        value switch
        {
            null => raw.sqlite3_bind_null(statement, at),
            string text => raw.sqlite3_bind_text(statement, at, text),
            int number => raw.sqlite3_bind_int(statement, at, number),
            long number => raw.sqlite3_bind_int64(statement, at, number),
            bool flag => raw.sqlite3_bind_int(statement, at, flag ? 1 : 0),
            byte[] { Length: 0 } => raw.sqlite3_bind_zeroblob(statement, at, 0),
            byte[] bytes => raw.sqlite3_bind_blob(statement, at, bytes),
            CaseId id => Bind(statement, at, id.Value),
            DateOnly day => Bind(statement, at, day),
            _ => throw new InvalidOperationException($"No column holds a {value.GetType().Name}."),
        };

    /// <summary>A value of a <see cref="ValueList"/>.</summary>
    public static int Bind(sqlite3_stmt statement, int at, Column column, ReadOnlySpan<byte> entry) =>
        !ValueList.TryGetValue(entry, out var value)
            ? raw.sqlite3_bind_null(statement, at)
            : column switch
            {
                Column.Case or Column.Bytes => value.IsEmpty
                    ? raw.sqlite3_bind_zeroblob(statement, at, 0)
                    : raw.sqlite3_bind_blob(statement, at, value),
                Column.Int => raw.sqlite3_bind_int(statement, at, BinaryPrimitives.ReadInt32BigEndian(value)),
                Column.Long => raw.sqlite3_bind_int64(statement, at, BinaryPrimitives.ReadInt64BigEndian(value)),
                Column.Str => value.IsEmpty
                    ? raw.sqlite3_bind_text(statement, at, "")
                    : raw.sqlite3_bind_text(statement, at, value),
                Column.Day => Bind(statement, at, ValueList.DayOf(value)),
                Column.Flag => raw.sqlite3_bind_int(statement, at, value[0]),
            };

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
