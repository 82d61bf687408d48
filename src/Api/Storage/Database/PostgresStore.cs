using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Npgsql;
using NpgsqlTypes;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// The PostgreSQL store. A step needs two round trips. The first reads. The second is one batch of prepared statements, which the server
/// runs as one transaction. Unique keys, not locks, decide races within a case. Ordinary steps that wait at the same time share the second
/// round trip and its commit.
/// </summary>
internal sealed class PostgresStore : IStore
{
    private static readonly Call[] Begin = [new Statement("begin").With()];

    // the log reaches the disk a moment later, and always before a later synchronous commit returns
    private static readonly Call[] BeginRepeatable =
    [
        .. Begin,
        new Statement("set local synchronous_commit = off").With(),
    ];
    private static readonly Call Commit = new Statement("commit").With();
    private static readonly Call Rollback = new Statement("rollback").With();

    // A shared commit gives up on a locked row. Each step then commits alone, and only the locked one waits.
    private static readonly Call WaitBrieflyForLocks = new Statement(
        "select set_config('lock_timeout', '100ms', true)"
    ).With();

    private readonly string connectionString;
    private readonly NpgsqlDataSource source;
    private readonly Lazy<PooledDbContextFactory<PostgresDb>> contexts;
    private readonly PostgresLocks locks;
    private readonly ICommandWatch? watch;
    private readonly StatementOrder ordinarySteps;
    private readonly Batcher<IReadOnlyList<Call>, bool> commits = new(longestWait: TimeSpan.FromMilliseconds(20));

    /// <summary>Whether the act that runs in <see cref="RunConfirmedAsync"/> has committed.</summary>
    private readonly AsyncLocal<StrongBox<bool>?> actHasCommitted = new();
    private long committedStepCount;

    /// <param name="ordinarySteps">which steps may share a commit; without it, none does</param>
    public PostgresStore(string connectionString, ICommandWatch? watch = null, StatementOrder? ordinarySteps = null)
    {
        this.ordinarySteps = ordinarySteps ?? new([]);
        this.watch = watch;
        this.connectionString = connectionString;
        var builder = new NpgsqlDataSourceBuilder(PostgresSettings.ForStore(connectionString));
        // run ListedRowsTests after an update of Npgsql
#pragma warning disable NPG9001 // plug-ins are experimental in Npgsql, and the only way to send a list as it is
        builder.AddTypeInfoResolverFactory(new PostgresLists());
#pragma warning restore NPG9001
        builder.UsePhysicalConnectionInitializer(PostgresSettings.Initialise, PostgresSettings.InitialiseAsync);
        source = builder.Build();
        locks = new(source);
        var options = new DbContextOptionsBuilder<PostgresDb>()
            .UseNpgsql(source)
            .AddInterceptors(new WithoutNul())
            .UseQueryTrackingBehavior(QueryTrackingBehavior.NoTracking)
            .Options;
        contexts = new(() => new(options));
    }

    public DataCipher Cipher { get; } = new();

    public string SkipLocked => " for update skip locked";

    // there is no queue here, so every committed step counts: it shares processor and disk with the others
    public long WaitCount => Interlocked.Read(ref committedStepCount);

    public ProceduresDb Open() => contexts.Value.CreateDbContext().With(Cipher);

    public Task<T> RunAsync<T>(Func<ITransaction, Task<T>> step, bool alone, CancellationToken cancel) =>
        RunAsync(step, Begin, cancel);

    public Task<T> RunRepeatableAsync<T>(Func<ITransaction, Task<T>> step, CancellationToken cancel) =>
        RunAsync(step, BeginRepeatable, cancel);

    private async Task<T> RunAsync<T>(Func<ITransaction, Task<T>> step, Call[] begin, CancellationToken cancel)
    {
        PageReads.StopCaching();
        await using var connection = await source.OpenConnectionAsync(cancel);
        var session = new Session(this, connection, begin, cancel);
        T result;
        try
        {
            result = await step(session);
        }
        finally
        {
            await session.RollBackIfOpenAsync();
        }
        // The step may have found that an earlier try did its work. The server that showed it those rows must confirm them.
        if (!session.HasCommitted)
            await PostgresReplication.ConfirmAsync(connection, cancel);
        if (begin != BeginRepeatable)
            RecordCommit();
        return result;
    }

    public async Task<T> RunConfirmedAsync<T>(Func<Task<T>> act)
    {
        var hasCommitted = new StrongBox<bool>();
        actHasCommitted.Value = hasCommitted;
        T result;
        try
        {
            result = await act();
        }
        catch (Exception outage) when (hasCommitted.Value && DatabaseFaults.IsOutage(outage))
        {
            throw UnknownOutcomeException.After(outage);
        }
        if (!hasCommitted.Value)
        {
            await using var connection = await source.OpenConnectionAsync();
            await PostgresReplication.ConfirmAsync(connection, CancellationToken.None);
        }
        return result;
    }

    private void RecordCommit()
    {
        if (actHasCommitted.Value is { } hasCommitted)
            hasCommitted.Value = true;
    }

    public async Task<Replication> ReplicationAsync()
    {
        var servers = new NpgsqlConnectionStringBuilder(connectionString).Host ?? "";
        await using var connection = await source.OpenConnectionAsync();
        return await PostgresReplication.ReadAsync(connection, servers.Contains(',', StringComparison.Ordinal));
    }

    public Task ReadAsync(CancellationToken cancel, params Query[] queries) =>
        PageReads.RoundTrips is { } shared
            ? shared.ReadAsync(queries, all => ReadNowAsync(all, CancellationToken.None))
            : ReadNowAsync(queries, cancel);

    private async Task ReadNowAsync(Query[] queries, CancellationToken cancel)
    {
        await using var connection = await source.OpenConnectionAsync(cancel);
        await ReadAsync(connection, queries, [], cancel);
    }

    public async Task<T> WithReaderAsync<T>(Func<Func<Query[], Task>, Task<T>> work, CancellationToken cancel)
    {
        await using var connection = await source.OpenConnectionAsync(cancel);
        return await work(queries => ReadAsync(connection, queries, [], cancel));
    }

    public async Task<int[]> WriteAsync(IReadOnlyList<Call> calls, CancellationToken cancel)
    {
        PageReads.StopCaching();
        await using var connection = await source.OpenConnectionAsync(cancel);
        var touched = await CommitAsync(connection, locks.WithLockCheck(calls), cancel);
        if (Array.Exists(touched, rows => rows > 0))
            RecordCommit();
        return touched[..calls.Count];
    }

    public Task<T> WithLockAsync<T>(string name, Func<Task<T>> work) => locks.WithLockAsync(name, work);

    public bool IsTransient(Exception exception) => exception is TimeoutException || DatabaseFaults.IsOutage(exception);

    public Task<bool> IsCurrentAsync(CancellationToken cancel) =>
        SchemaVersion.IsCurrentAsync(this, SqlMigrations.Postgres, cancel);

    public async Task MigrateAsync(CancellationToken cancel)
    {
        var isCurrent = await IsCurrentAsync(cancel);
        await using var connection = await OpenOrCreateAsync(cancel);
        await PostgresDatabase.RequireUnicodeAsync(connection, cancel);
        if (!isCurrent)
            await SqlMigrations.Postgres.ApplyAsync(connection, cancel: cancel);
    }

    private async Task<NpgsqlConnection> OpenOrCreateAsync(CancellationToken cancel)
    {
        try
        {
            return await source.OpenConnectionAsync(cancel);
        }
        catch (NpgsqlException absent) when (DatabaseFaults.IsMissingDatabase(absent))
        {
            await PostgresDatabase.CreateAsync(connectionString, cancel);
            return await source.OpenConnectionAsync(cancel);
        }
    }

    public async Task ImportAsync(IReadOnlyList<ImportTable> tables, CancellationToken cancel)
    {
        await using var connection = await source.OpenConnectionAsync(cancel);
        await using var transaction = await connection.BeginTransactionAsync(cancel);
        foreach (var table in tables)
        {
            await using var copy = await connection.BeginBinaryImportAsync(
                $"copy {table.Name} ({string.Join(", ", table.Columns)}) from stdin (format binary)",
                cancel
            );
            copy.Timeout = Timeout.InfiniteTimeSpan;
            foreach (var row in table.Rows)
            {
                await copy.StartRowAsync(cancel);
                for (var i = 0; i < row.Length; i++)
                    if (Value(row[i]) is { } value)
                        await copy.WriteAsync(value, TypeOf(table.Types[i]), cancel);
                    else
                        await copy.WriteNullAsync(cancel);
            }
            await copy.CompleteAsync(cancel);
        }
        if (locks.HoldsLock)
            await WriteAsync(connection, locks.WithLockCheck([]), cancel);
        using var commit = new CommitWatch(connection);
        await transaction.CommitAsync(cancel);
        commit.ThrowIfUnconfirmed();
    }

    // PostgreSQL also analyses by itself, but a minute or more after rows arrive, and plans for a few rows until then. Empty tables are
    // skipped: a table known to be empty gets full scans, and prepared statements keep that plan when it is large.
    public Task UpdateStatisticsAsync(CancellationToken cancel) => AnalyseAsync("pg_relation_size(oid) > 0", cancel);

    public Task UpdateStaleStatisticsAsync(CancellationToken cancel) =>
        AnalyseAsync(
            "pg_relation_size(oid) > 0 and pg_relation_size(oid) >= 2 * relpages::bigint * current_setting('block_size')::bigint",
            cancel
        );

    private async Task AnalyseAsync(string condition, CancellationToken cancel)
    {
        var tables = new List<string>();
        await using (
            var listTables = source.CreateCommand(
                $"select quote_ident(relname) from pg_class where relnamespace = current_schema()::regnamespace and relkind = 'r' and {condition}"
            )
        )
        {
            listTables.CommandTimeout = 0;
            await using var reader = await listTables.ExecuteReaderAsync(cancel);
            while (await reader.ReadAsync(cancel))
                tables.Add(reader.GetString(0));
        }
        if (tables.Count == 0)
            return;
        await using var command = source.CreateCommand($"analyze {string.Join(", ", tables)}");
        command.CommandTimeout = 0;
        await command.ExecuteNonQueryAsync(cancel);
    }

    public ValueTask DisposeAsync() => source.DisposeAsync();

    // The reader skips statements that return no rows, so the opening calls do not count as queries.
    private async Task ReadAsync(NpgsqlConnection connection, Query[] queries, Call[] first, CancellationToken cancel)
    {
        await using var batch = BuildBatch(connection, first.Concat(queries.Select(query => query.Call)));
        // a claim writes and commits while it reads
        using var commit = new CommitWatch(connection);
        await using var reader = await batch.ExecuteReaderAsync(cancel);
        foreach (var query in queries)
        {
            while (await reader.ReadAsync(cancel))
            {
                query.OnRow(new Row(reader, Cipher));
                watch?.AfterRow();
            }
            await reader.NextResultAsync(cancel);
        }
        commit.ThrowIfUnconfirmed();
    }

    /// <summary>Writes calls that are a transaction of their own, or that end one.</summary>
    private async Task<int[]> CommitAsync(
        NpgsqlConnection connection,
        IEnumerable<Call> calls,
        CancellationToken cancel
    )
    {
        using var commit = new CommitWatch(connection);
        try
        {
            var touched = await WriteAsync(connection, calls, cancel);
            commit.ThrowIfUnconfirmed();
            return touched;
        }
        catch (Exception failure) when (commit.HasLostAnswer(failure))
        {
            throw UnknownOutcomeException.After(failure);
        }
    }

    private async Task<int[]> WriteAsync(NpgsqlConnection connection, IEnumerable<Call> calls, CancellationToken cancel)
    {
        await using var batch = BuildBatch(connection, calls);
        if (batch.BatchCommands.Count == 0)
            return [];
        try
        {
            await batch.ExecuteNonQueryAsync(cancel);
        }
        catch (PostgresException e) when (e.SqlState == PostgresErrorCodes.UniqueViolation)
        {
            throw new LostRaceException(e);
        }
        catch (PostgresException e) when (locks.IsLost(e))
        {
            throw PostgresLocks.LockLostException();
        }
        return [.. CommandsWithoutPlanSwitches(batch).Select(command => command.RecordsAffected)];
    }

    private static IEnumerable<NpgsqlBatchCommand> CommandsWithoutPlanSwitches(NpgsqlBatch batch) =>
        batch.BatchCommands.Where<NpgsqlBatchCommand>(command => !KeptPlans.IsSwitch(command.CommandText));

    // Without barriers a batch ends in one Sync: the server runs it as one transaction.
    private NpgsqlBatch BuildBatch(NpgsqlConnection connection, IEnumerable<Call> calls)
    {
        var batch = new NpgsqlBatch(connection);
        foreach (var call in KeptPlans.WithSwitches(calls))
        {
            if (call.Statement.IsLong)
                batch.Timeout = 0;
            var command = new NpgsqlBatchCommand(call.Statement.Sql);
            for (var i = 0; i < call.Values.Length; i++)
            {
                var type = TypeOf(call.Statement.Columns[i]);
                var value = call.Values[i];
                if (call.Statement.ListsOf is not null)
                    type |= NpgsqlDbType.Array;
                else
                    value = Value(Concealed.ToStoredValue(value, Cipher)) ?? DBNull.Value;
                command.Parameters.Add(new NpgsqlParameter { NpgsqlDbType = type, Value = value });
            }
            batch.BatchCommands.Add(command);
        }
        watch?.Before(string.Join("; ", CommandsWithoutPlanSwitches(batch).Select(command => command.CommandText)));
        return batch;
    }

    private static object? Value(object? value) => value is CaseId id ? id.Value : Call.Plain(value);

    private static NpgsqlDbType TypeOf(Column column) =>
        column switch
        {
            Column.Case => NpgsqlDbType.Uuid,
            Column.Int => NpgsqlDbType.Integer,
            Column.Long => NpgsqlDbType.Bigint,
            Column.Str => NpgsqlDbType.Text,
            Column.Day => NpgsqlDbType.Date,
            Column.Bytes => NpgsqlDbType.Bytea,
            Column.Flag => NpgsqlDbType.Boolean,
        };

    private sealed class Session(
        PostgresStore store,
        NpgsqlConnection connection,
        Call[] begin,
        CancellationToken cancel
    ) : ITransaction
    {
        private bool hasBegun;

        public bool HasCommitted { get; private set; }

        public Task ReadAsync(params Query[] queries) => store.ReadAsync(connection, queries, [], cancel);

        // The row of the counter stays locked until the step ends, so that the next one gets the next number.
        public async Task<int> TakeNumbersAsync(string prefix, int year, int count)
        {
            var last = 0;
            var take = new Query(ITransaction.TakeNumbers.With(prefix, year, count), row => last = row.Int(0));
            var opening = hasBegun ? [] : begin;
            hasBegun = true;
            await store.ReadAsync(connection, [take], opening, cancel);
            return last - count + 1;
        }

        public Task<int[]> WriteAsync(IReadOnlyList<Call> calls) =>
            hasBegun
                ? store.WriteAsync(connection, calls, cancel)
                : throw new InvalidOperationException("A step that writes ahead takes a number first.");

        public async Task CommitAsync(IEnumerable<Call> calls)
        {
            if (begin != BeginRepeatable)
                Interlocked.Increment(ref store.committedStepCount);
            HasCommitted =
                !hasBegun
                && !store.locks.HoldsLock
                && calls is IReadOnlyList<Call> step
                && store.ordinarySteps.CanMerge(step)
                && await store.commits.RunAsync(step, TryCommitTogetherAsync);
            if (HasCommitted)
                return;
            var joined = store.locks.WithLockCheck(JoinedCalls.Join(calls));
            await store.CommitAsync(connection, hasBegun ? joined.Append(Commit) : joined, cancel);
            hasBegun = false;
            HasCommitted = true;
        }

        /// <returns>false if nothing was written; each step then commits alone to find out whether it was the cause</returns>
        private async Task<bool> TryCommitTogetherAsync(IReadOnlyList<IReadOnlyList<Call>> steps)
        {
            var calls = JoinedCalls.Join(store.ordinarySteps.Merge(steps));
            if (steps.Count == 1)
            {
                await store.CommitAsync(connection, calls, cancel);
                return true;
            }
            try
            {
                // one caller who gives up must not cancel the others
                await store.CommitAsync(connection, calls.Prepend(WaitBrieflyForLocks), CancellationToken.None);
                return true;
            }
            catch (Exception failure) when (WroteNothing(failure))
            {
                return false;
            }
        }

        /// <summary>
        /// Checks whether the failure surely wrote nothing. After a lost connection this is unknown. An <see cref="ArgumentException"/>
        /// means that a value could not be sent.
        /// </summary>
        private static bool WroteNothing(Exception failure) =>
            failure is LostRaceException or PostgresException { InvariantSeverity: "ERROR" } or ArgumentException;

        /// <summary>Rolls back a step that took a number and then was refused or failed. This releases the number.</summary>
        public async Task RollBackIfOpenAsync()
        {
            if (!hasBegun || connection.State != System.Data.ConnectionState.Open)
                return;
            await store.WriteAsync(connection, [Rollback], CancellationToken.None);
        }
    }
}
