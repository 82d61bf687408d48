using Npgsql;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Gives a named lock to one host at a time. It is an advisory lock in a transaction of its own, so it also works behind PgBouncer.
/// The work writes on other connections, and may go on after the lock is lost. So each of its commits first checks the lock.
/// </summary>
internal sealed class PostgresLocks(NpgsqlDataSource source)
{
    // Fails the transaction, by a division by zero, if the lock of the holder $2 has been released.
    private static readonly Statement Check = new(
        """
        select 1 / cast(not pg_try_advisory_xact_lock_shared(hashtextextended($1:text, $2:long)) as integer)
        from pg_advisory_xact_lock_shared(hashtextextended($1, 1))
        """
    );

    private readonly AsyncLocal<HeldLock?> current = new();

    /// <summary>Whether the calling code holds a lock.</summary>
    public bool HoldsLock => current.Value?.Check is not null;

    public async Task<T> WithLockAsync<T>(string name, Func<Task<T>> work)
    {
        var holder = Random.Shared.NextInt64(2, long.MaxValue);
        await using var connection = await source.OpenConnectionAsync();
        await using var transaction = await connection.BeginTransactionAsync();
        await LockAsync(connection, name, holder);
        await using var heartbeat = new Heartbeat(() => PingAsync(connection));
        var heldLock = new HeldLock { Check = Check.With(name, holder) };
        current.Value = heldLock;
        try
        {
            return await work();
        }
        finally
        {
            // a task that the work has started may outlive the lock
            heldLock.Check = null;
        }
    }

    /// <summary>While a lock is held, appends the statement that fails the transaction if the lock is lost.</summary>
    public IEnumerable<Call> WithLockCheck(IEnumerable<Call> calls) =>
        current.Value?.Check is { } check ? calls.Append(check) : calls;

    public bool IsLost(PostgresException failure) => HoldsLock && failure.SqlState == PostgresErrorCodes.DivisionByZero;

    /// <summary>The fault is transient, like a lost connection: the work can be done again.</summary>
    public static NpgsqlException LockLostException() =>
        new("The lock was lost, so nothing was written.", new TimeoutException());

    private static async Task LockAsync(NpgsqlConnection connection, string name, long holder)
    {
        await using var batch = new NpgsqlBatch(connection)
        {
            BatchCommands =
            {
                Command("select pg_advisory_xact_lock(hashtextextended($1, 0))", name),
                // its commits recognise the holder by this lock
                Command("select pg_advisory_xact_lock(hashtextextended($1, $2))", name, holder),
                // waits for the commits of an earlier holder that have already passed their check
                Command("savepoint earlier_commits"),
                Command("select pg_advisory_xact_lock(hashtextextended($1, 1))", name),
                Command("rollback to earlier_commits"),
            },
        };
        await batch.ExecuteNonQueryAsync();
    }

    private static NpgsqlBatchCommand Command(string sql, params object[] values)
    {
        var command = new NpgsqlBatchCommand(sql);
        foreach (var value in values)
            command.Parameters.Add(new() { Value = value });
        return command;
    }

    /// <summary>Without this, <see cref="LockWatch"/> would end a session that holds the lock for a long time.</summary>
    private static async Task PingAsync(NpgsqlConnection connection)
    {
        await using var command = new NpgsqlCommand("select 1", connection);
        await command.ExecuteNonQueryAsync();
    }

    private sealed class HeldLock
    {
        public Call? Check { get; set; }
    }
}
