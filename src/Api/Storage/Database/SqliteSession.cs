using Microsoft.Data.Sqlite;
using Procedures.Api.Storage.Database.Cryptography;
using SQLitePCL;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// A connection with its prepared statements, used by one thread at a time. Writes bind and step the SQLite statement directly. The
/// provider's commands create a reader for every row and look up parameters by name, which costs as much as SQLite's own work.
/// </summary>
internal sealed class SqliteSession : IDisposable
{
    private static readonly string[] ParameterNames =
    [
        .. Enumerable.Range(1, 2 * ManyStatement.MaxKeys).Select(i => "$" + i.ToString(CultureInfo.InvariantCulture)),
    ];

    private static readonly Call Begin = new Statement("begin").With(),
        Commit = new Statement("commit").With();
    private static readonly object Unknown = new();

    // milliseconds
    private const int MaxWait = 10_000;

    // SQLITE_DBSTATUS_CACHE_WRITE
    private const int PagesWritten = 9;
    private const int RowsAtOnce = 25;

    private readonly SqliteConnection connection;
    private readonly Dictionary<Statement, SqliteCommand> readCommands = [];
    private readonly Dictionary<Statement, Prepared> writes = [];
    private readonly Dictionary<(Statement, int Rows), Prepared> multiRowWrites = [];
    private readonly ICommandWatch? watch;

    /// <param name="cache">size of the page cache in kilobytes; small for readers, which are many and also have the system's cache</param>
    public SqliteSession(string connectionString, int cache = 4_000, ICommandWatch? watch = null)
    {
        this.watch = watch;
        connection = new SqliteConnection(connectionString);
        connection.Open();
        // PostgreSQL has this function built in; ChainedLog uses it
        connection.CreateFunction("sha256", (byte[] bytes) => Hashes.Compute(bytes), isDeterministic: true);
        // A commit is on the disk before the caller gets an answer. Readers never wait for the writer. SqliteLog does the checkpoints.
        using var settings = connection.CreateCommand();
        settings.CommandText =
            $"pragma journal_mode = wal; pragma synchronous = full; pragma wal_autocheckpoint = 0; pragma busy_timeout = {MaxWait.ToString(CultureInfo.InvariantCulture)}; pragma cache_size = -{cache.ToString(CultureInfo.InvariantCulture)}; pragma temp_store = memory;";
        settings.ExecuteNonQuery();
    }

    public DataCipher Cipher { get; init; } = new();

    public void Read(IEnumerable<Query> queries)
    {
        foreach (var query in queries)
        {
            using var reader = Bind(query.Call).ExecuteReader();
            while (reader.Read())
                query.OnRow(new Row(reader, Cipher));
        }
    }

    /// <summary>Runs the queries on one snapshot. This is also cheaper, because otherwise each query checks again for new writes.</summary>
    public void ReadTogether(Query[] queries)
    {
        if (queries.Length < 2)
        {
            Read(queries);
            return;
        }
        Run(Begin);
        try
        {
            Read(queries);
        }
        finally
        {
            Run(Commit);
        }
    }

    /// <summary>Runs a statement that returns no rows. Returns how many rows it affected.</summary>
    public int Execute(Call call)
    {
        watch?.Before(call.Statement.Sql);
        return call.Statement.ListsOf is { } statement ? Run(statement, call.Values) : Run(call);
    }

    private int Run(Call call)
    {
        var (statement, parameterIndexes, bound) = Prepare(call.Statement);
        for (var i = 0; i < call.Values.Length; i++)
        {
            // Consecutive rows share most values and a statement keeps its bindings, so equal values are not bound again. Byte arrays are
            // always bound, because their content may have changed.
            if (call.Statement.Columns[i] != Column.Bytes && Equals(bound[i], call.Values[i]))
                continue;
            bound[i] = Unknown;
            Check(
                SqliteValues.Bind(
                    statement,
                    parameterIndexes[i],
                    Call.Plain(Concealed.ToStoredValue(call.Values[i], Cipher))
                )
            );
            bound[i] = call.Values[i];
        }
        return Step(statement);
    }

    /// <summary>
    /// Inserts rows that are given column by column. Within one statement SQLite keeps its position in each index, and the next key usually
    /// follows the previous one.
    /// </summary>
    private int Run(Statement insert, object?[] lists)
    {
        // for each column: the offset of its next value, and of the value that is still bound to the statement
        var count = ((ValueList)lists[0]!).Count;
        var touched = 0;
        var nextOffsets = new int[lists.Length];
        var boundOffsets = new int[lists.Length];
        Array.Fill(nextOffsets, ValueList.FirstValueOffset);
        var previousRows = 0;
        for (var row = 0; row < count; row += previousRows)
        {
            var rows = count - row >= RowsAtOnce ? RowsAtOnce : 1;
            var (statement, parameterIndexes, _) = PrepareRows(insert, rows);
            for (var column = 0; column < lists.Length; column++)
            {
                var list = (ValueList)lists[column]!;
                var offset = nextOffsets[column];
                var boundOffset = boundOffsets[column];
                for (var i = 0; i < rows; i++)
                {
                    var entry = list.GetValue(offset);
                    var old = rows == previousRows ? list.GetValue(boundOffset) : [];
                    if (!entry.SequenceEqual(old))
                        Check(
                            SqliteValues.Bind(
                                statement,
                                parameterIndexes[i * lists.Length + column],
                                insert.Columns[column],
                                entry
                            )
                        );
                    offset = offset + entry.Length;
                    boundOffset = boundOffset + old.Length;
                }
                boundOffsets[column] = nextOffsets[column];
                nextOffsets[column] = offset;
            }
            touched = touched + Step(statement);
            previousRows = rows;
        }
        return touched;
    }

    private Prepared Prepare(Statement statement) =>
        writes.TryGetValue(statement, out var prepared)
            ? prepared
            : writes[statement] = Prepare(statement.Sql, statement.Columns.Length);

    // With "or fail", SQLite keeps no page copies to undo this one statement. On a failure the whole step is rolled back anyway.
    private Prepared PrepareRows(Statement statement, int rows) =>
        multiRowWrites.TryGetValue((statement, rows), out var prepared)
            ? prepared
            : multiRowWrites[(statement, rows)] = Prepare(
                statement.ForRows(rows).Sql.Replace("insert into", "insert or fail into", StringComparison.Ordinal),
                statement.Columns.Length * rows
            );

    private Prepared Prepare(string sql, int parameters)
    {
        Check(raw.sqlite3_prepare_v2(connection.Handle, sql, out var handle));
        // SQLite numbers parameters in order of appearance, so $2 may come before $1
        return new(
            handle,
            [.. ParameterNames.Take(parameters).Select(name => raw.sqlite3_bind_parameter_index(handle, name))],
            new object?[parameters]
        );
    }

    private int Step(sqlite3_stmt statement)
    {
        var result = raw.sqlite3_step(statement);
        if (result is not (raw.SQLITE_DONE or raw.SQLITE_ROW))
        {
            var failure = ExceptionOf(result);
            raw.sqlite3_reset(statement);
            throw failure;
        }
        raw.sqlite3_reset(statement);
        return raw.sqlite3_changes(connection.Handle);
    }

    /// <summary>Returns how many pages were written to the log since the last call.</summary>
    public int TakePagesWritten() =>
        raw.sqlite3_db_status(connection.Handle, PagesWritten, out var pages, out _, 1) == raw.SQLITE_OK ? pages : 0;

    /// <summary>Checkpoints the log: all pages, or as many as other connections allow within that time. The rest stays safe in the log.</summary>
    /// <param name="wait">milliseconds</param>
    /// <returns>false if another connection blocked it</returns>
    public bool Checkpoint(int mode, int wait)
    {
        _ = raw.sqlite3_busy_timeout(connection.Handle, wait);
        var result = raw.sqlite3_wal_checkpoint_v2(connection.Handle, "main", mode, out _, out _);
        _ = raw.sqlite3_busy_timeout(connection.Handle, MaxWait);
        return result == raw.SQLITE_OK;
    }

    public void Execute(string sql)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        watch?.Before(sql);
        command.ExecuteNonQuery();
    }

    public void Dispose()
    {
        foreach (var command in readCommands.Values)
            command.Dispose();
        foreach (var write in writes.Values.Concat(multiRowWrites.Values))
            write.Statement.Dispose();
        connection.Dispose();
    }

    private SqliteCommand Bind(Call call)
    {
        if (!readCommands.TryGetValue(call.Statement, out var command))
        {
            command = connection.CreateCommand();
            command.CommandText = call.Statement.Sql;
            for (var i = 0; i < call.Statement.Columns.Length; i++)
                command.Parameters.Add(new SqliteParameter(ParameterNames[i], TypeOf(call.Statement.Columns[i])));
            readCommands.Add(call.Statement, command);
        }
        for (var i = 0; i < call.Values.Length; i++)
            command.Parameters[i].Value = Value(Concealed.ToStoredValue(call.Values[i], Cipher));
        watch?.Before(call.Statement.Sql);
        return command;
    }

    private void Check(int result)
    {
        if (result != raw.SQLITE_OK)
            throw ExceptionOf(result);
    }

    private SqliteException ExceptionOf(int result) =>
        new(
            raw.sqlite3_errmsg(connection.Handle).utf8_to_string(),
            result & 0xFF,
            raw.sqlite3_extended_errcode(connection.Handle)
        );

    private static object Value(object? value) =>
        value is CaseId id ? id.Value.ToByteArray(bigEndian: true) : Call.Plain(value) ?? DBNull.Value;

    private static SqliteType TypeOf(Column column) =>
        column switch
        {
            Column.Case or Column.Bytes => SqliteType.Blob,
            Column.Int or Column.Long or Column.Flag => SqliteType.Integer,
            Column.Str or Column.Day => SqliteType.Text,
        };

    /// <param name="Bound">the values that were bound last; at first all are null, as in the statement</param>
    private sealed record Prepared(sqlite3_stmt Statement, int[] ParameterIndexes, object?[] Bound);
}
