using SQLitePCL;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Brings the pages of a SQLite file's log to their places, on a thread and a connection of its own: whoever writes goes on meanwhile. Only a log of which nothing is left to bring, and
/// in which nobody reads, is begun anew. While others never stop there is no such moment: from a certain length on the writer sees to one.
/// </summary>
internal sealed class SqliteLog : IDisposable
{
    // 16 MB: a page that many steps touch is written to its place once for all of them
    private const int Enough = 4_000;

    // 64 MB: a reader looks for each page in all of it
    private const int Most = 16_000;

    // whoever reads for longer, as a backup does, holds nobody up
    private const int LongestWait = 50;

    private readonly SqliteSession session;
    private readonly AutoResetEvent waiting = new(false);
    private readonly Lock bringing = new();
    private readonly Thread thread;
    private volatile bool closed;

    // pages that were written since some were brought last; and since the log was begun anew
    private int left,
        length;

    /// <param name="session">its own: no other thread uses it</param>
    public SqliteLog(SqliteSession session)
    {
        this.session = session;
        thread = new Thread(Work) { IsBackground = true, Name = "SQLite log" };
        thread.Start();
    }

    /// <summary>The writer has committed so many pages.</summary>
    public void Grew(int pages, SqliteSession writer)
    {
        length += pages;
        if (length >= Most)
        {
            // SQLite turns away whoever comes while another brings pages; a reader who was in the way is looked for again soon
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
