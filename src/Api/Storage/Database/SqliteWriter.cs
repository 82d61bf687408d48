using Microsoft.Data.Sqlite;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// The only writer of a SQLite file, with an ordered queue. A caller that finds it idle writes at once on its own thread. The writer's
/// thread does the work that arrives meanwhile in one transaction, each write in its own savepoint.
/// </summary>
internal sealed class SqliteWriter : IAsyncDisposable
{
    private const int MaxInOneCommit = 128;

    private static readonly Call Begin = new Statement("begin immediate").With();
    private static readonly Call Commit = new Statement("commit").With();
    private static readonly Call Rollback = new Statement("rollback").With();
    private static readonly Call Savepoint = new Statement("savepoint piece").With();
    private static readonly Call Release = new Statement("release piece").With();
    private static readonly Call RollbackToSavepoint = new Statement("rollback to piece").With();

    private readonly SqliteSession session;
    private readonly SqliteLog log;
    private readonly Lock gate = new();
    private readonly Queue<IQueuedWrite> queue = [];
    private readonly List<IQueuedWrite> batch = new(MaxInOneCommit);

    // does not spin, so that the cores stay free for the steps while it waits
    private readonly AutoResetEvent wakeUp = new(false);
    private readonly Thread thread;

    // guarded by the lock "gate": whether a write is running, and whether new work is refused
    private bool busy,
        closed;
    private volatile bool skipsFlush;

    // the mode that was last set on the connection
    private bool connectionSkipsFlush;

    /// <summary>How many transactions it has ended; several writes may share one.</summary>
    public long Commits { get; private set; }

    /// <summary>Whether commits may skip the flush to disk. It takes effect at the next commit.</summary>
    public bool SkipsDiskFlush
    {
        set => skipsFlush = value;
    }

    /// <summary>How many callers have had to wait for others so far.</summary>
    public long WaitCount { get; private set; }

    /// <summary>How many writes wait for the next commit.</summary>
    public int Waiting
    {
        get
        {
            lock (gate)
                return queue.Count;
        }
    }

    public SqliteWriter(SqliteSession session, SqliteLog log)
    {
        this.session = session;
        this.log = log;
        thread = new Thread(Work) { IsBackground = true, Name = "SQLite writer" };
        thread.Start();
    }

    public Task<int[]> WriteAsync(IReadOnlyList<Call> calls) =>
        EnqueueAsync(session =>
        {
            var touched = new int[calls.Count];
            for (var i = 0; i < touched.Length; i++)
                touched[i] = session.Execute(calls[i]);
            return (touched, true);
        });

    /// <summary>Runs a whole step inside the writer, in turn with the others. It may take numbers, and it sees all earlier writes.</summary>
    /// <param name="repeatable">the step is run again if it is lost, so its commit does not wait for the disk</param>
    public Task<T> RunExclusiveAsync<T>(Func<ITransaction, Task<T>> step, bool repeatable = false) =>
        EnqueueAsync(
            session =>
            {
                var transaction = new WriterTransaction(session);
                return (step(transaction).GetAwaiter().GetResult(), transaction.Committed);
            },
            repeatable
        );

    public Task ImportAsync(IReadOnlyList<ImportTable> tables) =>
        EnqueueAsync(session =>
        {
            foreach (var table in tables)
            {
                var insert = new Statement(
                    $"insert into {table.Name} ({string.Join(", ", table.Columns)}) values ({string.Join(", ", Enumerable.Range(1, table.Columns.Length).Select(i => $"${i}"))})",
                    table.Types
                );
                foreach (var row in table.Rows)
                    session.Execute(new Call(insert, row));
            }
            return (0, true);
        });

    public Task UpdateStatisticsAsync(string statement) =>
        EnqueueAsync(session =>
        {
            session.Execute(statement);
            return (0, true);
        });

    public ValueTask DisposeAsync()
    {
        lock (gate)
        {
            closed = true;
            if (!busy)
                wakeUp.Set();
        }
        thread.Join();
        log.Dispose();
        session.Dispose();
        wakeUp.Dispose();
        return ValueTask.CompletedTask;
    }

    private Task<T> EnqueueAsync<T>(Func<SqliteSession, (T Result, bool Keep)> work, bool repeatable = false)
    {
        var write = new QueuedWrite<T>(work, repeatable);
        lock (gate)
        {
            if (closed)
                return Task.FromException<T>(new ObjectDisposedException(nameof(SqliteWriter)));
            queue.Enqueue(write);
            if (busy)
            {
                WaitCount++;
                return write.Task;
            }
            busy = true;
        }
        WriteQueuedBatch();
        HandOverToThread();
        return write.Task;
    }

    /// <summary>Lets the caller return to its own work after one commit. The writer's thread takes over what was queued meanwhile.</summary>
    private void HandOverToThread()
    {
        lock (gate)
        {
            if (queue.Count == 0)
                busy = false;
            if (busy || closed)
                wakeUp.Set();
        }
    }

    private void Work()
    {
        while (true)
        {
            wakeUp.WaitOne();
            while (HasMoreWork())
                WriteQueuedBatch();
            lock (gate)
                if (closed && !busy)
                    return;
        }

        bool HasMoreWork()
        {
            lock (gate)
                return busy = queue.Count > 0;
        }
    }

    /// <param name="repeatable">this commit does not wait for the disk, so only repeatable writes may join it</param>
    private bool TryDequeue(bool repeatable, out IQueuedWrite? write)
    {
        lock (gate)
        {
            write = null;
            return queue.TryPeek(out var next) && (next.IsRepeatable || !repeatable) && queue.TryDequeue(out write);
        }
    }

    private bool IsNextRepeatable()
    {
        lock (gate)
            return queue.TryPeek(out var next) && next.IsRepeatable;
    }

    /// <summary>Runs the waiting writes in one commit. Only the thread that has made the writer busy may call this.</summary>
    private void WriteQueuedBatch()
    {
        batch.Clear();
        var repeatable = IsNextRepeatable();
        try
        {
            if (connectionSkipsFlush != (skipsFlush || repeatable))
                session.Execute(
                    (connectionSkipsFlush = !connectionSkipsFlush)
                        ? "pragma synchronous = normal"
                        : "pragma synchronous = full"
                );
            session.Execute(Begin);
            while (batch.Count < MaxInOneCommit && TryDequeue(repeatable, out var write))
            {
                batch.Add(write!);
                RunWrite(write!, isFirst: batch.Count == 1);
            }
            session.Execute(Commit);
            Commits++;
        }
#pragma warning disable CA1031 // every exception is passed to the waiting callers
        catch (Exception commitFailure)
#pragma warning restore CA1031
        {
            // Begin or commit failed (disk full, file gone), so none of the writes was stored.
            RollBackQuietly();
            if (batch.Count == 0 && TryDequeue(repeatable, out var first))
                batch.Add(first!);
            foreach (var write in batch)
                write.Fail(commitFailure);
            return;
        }
        foreach (var write in batch)
            write.Answer();
        log.AddPages(session.TakePagesWritten(), session);
    }

    /// <param name="isFirst">it is the first write of this transaction, so a full rollback undoes only this write</param>
    private void RunWrite(IQueuedWrite write, bool isFirst)
    {
        if (!isFirst)
            session.Execute(Savepoint);
        var keep = write.Run(session);
        if (!keep)
            session.Execute(isFirst ? Rollback : RollbackToSavepoint);
        if (!isFirst)
            session.Execute(Release);
        else if (!keep)
            session.Execute(Begin);
    }

    private void RollBackQuietly()
    {
        try
        {
            session.Execute("rollback");
        }
#pragma warning disable CA1031 // callers get the commit's error, not the rollback's
        catch (Exception)
#pragma warning restore CA1031
        {
            // there was no transaction to end
        }
    }

    private interface IQueuedWrite
    {
        /// <summary>Does the work; false when it failed or was refused and must leave nothing behind.</summary>
        bool Run(SqliteSession session);

        /// <summary>Is run again if it is lost.</summary>
        bool IsRepeatable { get; }
        void Answer();
        void Fail(Exception exception);
    }

    private sealed class QueuedWrite<T>(Func<SqliteSession, (T Result, bool Keep)> work, bool repeatable) : IQueuedWrite
    {
        private readonly TaskCompletionSource<T> answer = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private T? result;
        private Exception? failure;

        public Task<T> Task => answer.Task;
        public bool IsRepeatable => repeatable;

        public bool Run(SqliteSession session)
        {
            var keep = false;
            try
            {
                (result, keep) = work(session);
            }
            catch (SqliteException e) when (e.SqliteErrorCode == SQLitePCL.raw.SQLITE_CONSTRAINT)
            {
                failure = new LostRaceException(e);
            }
#pragma warning disable CA1031 // an exception fails only this write; the others in the commit continue
            catch (Exception e)
#pragma warning restore CA1031
            {
                failure = e;
            }
            return keep;
        }

        public void Answer()
        {
            if (failure is null)
                answer.SetResult(result!);
            else
                answer.SetException(failure);
        }

        public void Fail(Exception exception) => answer.TrySetException(failure ?? exception);
    }

    /// <summary>A step that runs inside the writer. All its tasks complete synchronously.</summary>
    private sealed class WriterTransaction(SqliteSession session) : ITransaction
    {
        public bool Committed { get; private set; }

        public Task ReadAsync(params Query[] queries)
        {
            session.Read(queries);
            return Task.CompletedTask;
        }

        public Task<int> TakeNumbersAsync(string prefix, int year, int count)
        {
            var last = 0;
            session.Read([new Query(ITransaction.TakeNumbers.With(prefix, year, count), row => last = row.Int(0))]);
            return Task.FromResult(last - count + 1);
        }

        public Task<int[]> WriteAsync(IReadOnlyList<Call> calls) =>
            Task.FromResult(calls.Select(session.Execute).ToArray());

        public Task CommitAsync(IEnumerable<Call> calls)
        {
            foreach (var call in calls)
                session.Execute(call);
            Committed = true;
            return Task.CompletedTask;
        }
    }
}
