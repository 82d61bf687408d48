using SQLitePCL;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Checkpoints the write-ahead log of a SQLite file on its own thread and connection, so writers can continue. SQLite restarts the log only
/// when it is fully checkpointed and has no readers. Under constant load that never happens, so the writer forces a restart when the log
/// reaches a certain length.
/// </summary>
internal sealed class SqliteLog : IDisposable
{
    // 16 MB: a page that many steps change is checkpointed once for all of them
    private const int CheckpointPages = 4_000;

    // 64 MB: a reader searches the whole log for each page
    private const int RestartPages = 16_000;

    // a longer reader, such as a backup, must not block the writer
    private const int MaxWaitMilliseconds = 50;

    private readonly SqliteSession session;
    private readonly AutoResetEvent wakeUp = new(false);
    private readonly Lock checkpointLock = new();
    private readonly Thread thread;
    private volatile bool closed;

    // pages written since the last checkpoint, and since the last restart of the log
    private int pagesSinceCheckpoint,
        pagesSinceRestart;

    /// <param name="session">a session that no other thread uses</param>
    public SqliteLog(SqliteSession session)
    {
        this.session = session;
        thread = new Thread(Work) { IsBackground = true, Name = "SQLite log" };
        thread.Start();
    }

    /// <summary>Records that the writer has committed this many pages.</summary>
    public void AddPages(int pages, SqliteSession writer)
    {
        pagesSinceRestart += pages;
        if (pagesSinceRestart >= RestartPages)
        {
            // SQLite refuses a checkpoint while another one runs; if a reader blocks the restart, it is tried again soon
            lock (checkpointLock)
                pagesSinceRestart = writer.Checkpoint(raw.SQLITE_CHECKPOINT_RESTART, MaxWaitMilliseconds)
                    ? 0
                    : RestartPages - CheckpointPages;
            Volatile.Write(ref pagesSinceCheckpoint, 0);
        }
        else if (Interlocked.Add(ref pagesSinceCheckpoint, pages) >= CheckpointPages)
        {
            Volatile.Write(ref pagesSinceCheckpoint, 0);
            wakeUp.Set();
        }
    }

    public void Dispose()
    {
        closed = true;
        wakeUp.Set();
        thread.Join();
        session.Dispose();
        wakeUp.Dispose();
    }

    private void Work()
    {
        while (wakeUp.WaitOne() && !closed)
            lock (checkpointLock)
                session.Checkpoint(raw.SQLITE_CHECKPOINT_PASSIVE, 0);
    }
}
