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
    private const int Enough = 4_000;

    // 64 MB: a reader searches the whole log for each page
    private const int Most = 16_000;

    // a longer reader, such as a backup, must not block the writer
    private const int LongestWait = 50;

    private readonly SqliteSession session;
    private readonly AutoResetEvent waiting = new(false);
    private readonly Lock bringing = new();
    private readonly Thread thread;
    private volatile bool closed;

    // pages written since the last checkpoint, and since the last restart of the log
    private int left,
        length;

    /// <param name="session">a session that no other thread uses</param>
    public SqliteLog(SqliteSession session)
    {
        this.session = session;
        thread = new Thread(Work) { IsBackground = true, Name = "SQLite log" };
        thread.Start();
    }

    /// <summary>Records that the writer has committed this many pages.</summary>
    public void Grew(int pages, SqliteSession writer)
    {
        length += pages;
        if (length >= Most)
        {
            // SQLite refuses a checkpoint while another one runs; if a reader blocks the restart, it is tried again soon
            lock (bringing)
                length = writer.Checkpoint(raw.SQLITE_CHECKPOINT_RESTART, LongestWait) ? 0 : Most - Enough;
            Volatile.Write(ref left, 0);
        }
        else if (Interlocked.Add(ref left, pages) >= Enough)
        {
            Volatile.Write(ref left, 0);
            waiting.Set();
        }
    }

    public void Dispose()
    {
        closed = true;
        waiting.Set();
        thread.Join();
        session.Dispose();
        waiting.Dispose();
    }

    private void Work()
    {
        while (waiting.WaitOne() && !closed)
            lock (bringing)
                session.Checkpoint(raw.SQLITE_CHECKPOINT_PASSIVE, 0);
    }
}
