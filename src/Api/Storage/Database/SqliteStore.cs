using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// The SQLite store: one file, any number of readers, and one writer with an ordered queue. Queued writes share a commit, each in its own
/// savepoint, and no caller gets an answer before that commit. Steps read and decide on their own threads. Unique keys decide races, as on
/// PostgreSQL.
/// </summary>
internal sealed class SqliteStore : IStore
{
    /// <summary>Updates the statistics of the tables that have grown tenfold, or have an index without any.</summary>
    private const string Optimise = "pragma optimize = 0x10002";

    private readonly string connectionString,
        pooledConnectionString;
    private readonly ICommandWatch? watch;
    private readonly Lazy<PooledDbContextFactory<SqliteDb>> contexts;
    private readonly ConcurrentBag<SqliteSession> readers = [];
    private readonly Lazy<SqliteWriter> writer;
    private FileStream? hostLock;
    private bool isDisposed;

    // Otherwise SQLite counts every allocation, under one lock for all connections. This can be set only before the first connection opens.
    static SqliteStore()
    {
        SQLitePCL.Batteries_V2.Init();
        _ = SQLitePCL.raw.sqlite3_config(SQLitePCL.raw.SQLITE_CONFIG_MEMSTATUS, 0);
    }

    public SqliteStore(string file, ICommandWatch? watch = null)
    {
        File = file;
        this.watch = watch;
        var builder = new SqliteConnectionStringBuilder
        {
            DataSource = file,
            Pooling = false,
            DefaultTimeout = 10,
        };
        connectionString = builder.ConnectionString;
        pooledConnectionString = new SqliteConnectionStringBuilder
        {
            DataSource = file,
            DefaultTimeout = 10,
        }.ConnectionString;
        var options = new DbContextOptionsBuilder<SqliteDb>()
            .UseSqlite(pooledConnectionString)
            .UseQueryTrackingBehavior(QueryTrackingBehavior.NoTracking)
            .Options;
        contexts = new(() => new(options));
        writer = new(() =>
            new SqliteWriter(
                new SqliteSession(connectionString, cache: 16_000, watch) { Cipher = Cipher },
                new SqliteLog(new SqliteSession(connectionString))
            )
        );
    }

    internal long Commits => writer.Value.Commits;
    internal int Waiting => writer.Value.Waiting;

    public long WaitCount => writer.Value.WaitCount;

    // a block changes pages all over the indexes, and the next block changes many of the same pages
    public int BlocksInCommit => 16;

    public string File { get; }

    public DataCipher Cipher { get; } = new();

    public string SkipLocked => "";

    public long? FreeBytes => new DriveInfo(Path.GetDirectoryName(Path.GetFullPath(File))!).AvailableFreeSpace;

    public ProceduresDb Open() => contexts.Value.CreateDbContext().With(Cipher);

    public async Task<T> RunAsync<T>(Func<ITransaction, Task<T>> step, bool alone, CancellationToken cancel)
    {
        PageReads.StopCaching();
        if (alone)
            return await writer.Value.RunExclusiveAsync(step);
        var reader = TakeReader();
        try
        {
            return await step(new ReaderTransaction(reader, writer.Value));
        }
        finally
        {
            readers.Add(reader);
        }
    }

    public Task<T> RunRepeatableAsync<T>(Func<ITransaction, Task<T>> step, CancellationToken cancel)
    {
        PageReads.StopCaching();
        return writer.Value.RunExclusiveAsync(step, repeatable: true);
    }

    public Task ReadAsync(CancellationToken cancel, params Query[] queries)
    {
        var reader = TakeReader();
        try
        {
            reader.ReadTogether(queries);
            return Task.CompletedTask;
        }
        finally
        {
            readers.Add(reader);
        }
    }

    public Task<int[]> WriteAsync(IReadOnlyList<Call> calls, CancellationToken cancel)
    {
        PageReads.StopCaching();
        return writer.Value.WriteAsync(calls);
    }

    public void SkipDiskFlush(bool on) => writer.Value.SkipsDiskFlush = on;

    public bool IsTransient(Exception exception) =>
        exception is SqliteException { SqliteErrorCode: SQLitePCL.raw.SQLITE_BUSY or SQLitePCL.raw.SQLITE_LOCKED };

    public async Task ClaimAsync(CancellationToken cancel) => hostLock ??= await HostLock.TakeAsync(File, cancel);

    /// <summary>Checks for the file without opening it. Opening would create a missing file and write to an empty one.</summary>
    public bool FileExists => new FileInfo(File) is { Exists: true, Length: > 0 };

    public async Task<bool> ExistsAsync(CancellationToken cancel) =>
        FileExists && await SchemaVersion.ReadAsync(this, cancel) is not null;

    public async Task<bool> IsCurrentAsync(CancellationToken cancel) =>
        FileExists && await SchemaVersion.IsCurrentAsync(this, SqlMigrations.Sqlite, cancel);

    /// <summary>Writes a snapshot of the database into an empty file. Steps continue meanwhile.</summary>
    public async Task SaveAsync(string into, CancellationToken cancel)
    {
        await using var connection = new SqliteConnection(connectionString);
        await connection.OpenAsync(cancel);
        await using var command = connection.CreateCommand();
        command.CommandText = "vacuum into $1";
        command.CommandTimeout = 0;
        command.Parameters.Add(new SqliteParameter("$1", into));
        await command.ExecuteNonQueryAsync(cancel);
    }

    public async Task MigrateAsync(CancellationToken cancel)
    {
        if (await IsCurrentAsync(cancel))
            return;
        // no other host may use the file during the migration
        await using var migrationLock = hostLock is null ? await HostLock.TakeAsync(File, cancel) : null;
        await using var connection = new SqliteConnection(connectionString);
        await connection.OpenAsync(cancel);
        await using var useLog = new SqliteCommand("pragma journal_mode = wal", connection);
        await useLog.ExecuteNonQueryAsync(cancel);
        await SqlMigrations.Sqlite.ApplyAsync(connection, cancel: cancel);
        // a new index has no statistics, and the planner would use or ignore it blindly until the nightly maintenance
        await using var analyse = new SqliteCommand(Optimise, connection) { CommandTimeout = 0 };
        await analyse.ExecuteNonQueryAsync(cancel);
    }

    public Task ImportAsync(IReadOnlyList<ImportTable> tables, CancellationToken cancel) =>
        writer.Value.ImportAsync(tables);

    // read every row of each index: with a limit, SQLite thinks that a state is rare although half the people have it
    public Task UpdateStatisticsAsync(CancellationToken cancel) => AnalyseAsync("analyze");

    public async Task UpdateStaleStatisticsAsync(CancellationToken cancel)
    {
        // the tables of the full-text index need no statistics, and some have no rowid
        var readTables = new Statement(
            "select name, 0 from sqlite_master where type = 'table' and name not like 'sqlite%' and name not like 'search_terms%'"
        );
        var tables = await this.ListAsync(readTables.With(), row => row.Text(0), cancel);
        var analysedRows = tables.ToDictionary(table => table, _ => 0L);
        var grown = new List<string>();
        // sqlite_stat1 exists only after the first "analyze"
        if (
            await this.AnyAsync(new Statement("select 1 from sqlite_master where name = 'sqlite_stat1'").With(), cancel)
        )
            await ReadAsync(
                cancel,
                new Query(
                    new Statement(
                        "select tbl, max(cast(stat as integer)) from sqlite_stat1 where tbl not like 'search_terms%' group by tbl"
                    ).With(),
                    row => analysedRows[row.Text(0)] = row.Long(1)
                )
            );
        // rowids are sequential, so the highest one is a cheap count of the rows
        await ReadAsync(
            cancel,
            [
                .. analysedRows.Select(table => new Query(
                    new Statement($"select max(rowid) from \"{table.Key}\"").With(),
                    row =>
                    {
                        if (!row.IsNull(0) && row.Long(0) >= 2 * table.Value)
                            grown.Add(table.Key);
                    }
                )),
            ]
        );
        // one table at a time, so that writers wait only for one table
        await AnalyseAsync([.. grown.Select(table => $"analyze \"{table}\"")]);
    }

    public async ValueTask DisposeAsync()
    {
        // the DI container has this store under two interfaces, and disposes it once for each
        if (isDisposed)
            return;
        isDisposed = true;
        if (writer.IsValueCreated)
            await writer.Value.DisposeAsync();
        CloseIdleConnections();
        if (hostLock is not null)
            await hostLock.DisposeAsync();
    }

    public Task MaintainAsync(CancellationToken cancel) => AnalyseAsync(Optimise);

    private async Task AnalyseAsync(params IEnumerable<string> statements)
    {
        foreach (var statement in statements)
            await writer.Value.UpdateStatisticsAsync(statement);
        // open connections keep using the statistics that they read first
        CloseIdleConnections();
    }

    private void CloseIdleConnections()
    {
        while (readers.TryTake(out var reader))
            reader.Dispose();
        // a pool is identified by the exact connection string; a connection that stays open leaves the log beside the file
        using var last = new SqliteConnection(pooledConnectionString);
        SqliteConnection.ClearPool(last);
    }

    private SqliteSession TakeReader() =>
        readers.TryTake(out var reader)
            ? reader
            : new SqliteSession(connectionString, watch: watch) { Cipher = Cipher };

    /// <summary>A step that reads here and hands its rows to the writer.</summary>
    private sealed class ReaderTransaction(SqliteSession reader, SqliteWriter writer) : ITransaction
    {
        public Task ReadAsync(params Query[] queries)
        {
            reader.ReadTogether(queries);
            return Task.CompletedTask;
        }

        public Task<int> TakeNumbersAsync(string prefix, int year, int count) =>
            throw new InvalidOperationException("A step that takes a number runs alone.");

        public Task<int[]> WriteAsync(IReadOnlyList<Call> calls) =>
            throw new InvalidOperationException("A step that writes ahead runs alone.");

        public Task CommitAsync(IEnumerable<Call> calls) => writer.WriteAsync([.. calls]);
    }
}
