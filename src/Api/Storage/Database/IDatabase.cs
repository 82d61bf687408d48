using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// The database, as commands see it: they read, decide, and hand over all their rows at once.
/// Only this project can make a <see cref="Query"/> or a <see cref="Call"/>. The layers above get them from stores and put them into one transaction.
/// </summary>
public interface IDatabase
{
    /// <summary>
    /// Runs a step. What it commits is durable when the task ends. A step that takes a number must be exclusive
    /// (<paramref name="alone"/>). Other steps that take a number wait until it has committed.
    /// </summary>
    /// <exception cref="LostRaceException">Somebody else wrote first; read again and decide again.</exception>
    Task<T> RunAsync<T>(Func<ITransaction, Task<T>> step, bool alone = false, CancellationToken cancel = default);

    /// <summary>
    /// Runs an exclusive step that is detected and run again if it is lost. Its commit does not wait for the disk. A power cut may lose the
    /// latest such steps, but never half of one. The next ordinary commit flushes them first, so nothing that depends on them is durable
    /// before they are.
    /// </summary>
    Task<T> RunRepeatableAsync<T>(Func<ITransaction, Task<T>> step, CancellationToken cancel) =>
        RunAsync(step, alone: true, cancel);

    /// <summary>
    /// Runs an act that may answer from the rows of an earlier try, without a commit of its own.
    /// It returns only when those rows are as durable as a commit. A primary can show rows that its standby does not have.
    /// </summary>
    Task<T> RunConfirmedAsync<T>(Func<Task<T>> act) => act();

    /// <summary>Returns the state of replication. It takes some seconds if the standby does not answer.</summary>
    Task<Replication> ReplicationAsync() => Task.FromResult(Replication.None);

    /// <summary>Reads, in one round trip where the database can.</summary>
    Task ReadAsync(CancellationToken cancel, params Query[] queries);

    /// <summary>Writes in one transaction. Returns how many rows each statement affected.</summary>
    Task<int[]> WriteAsync(IReadOnlyList<Call> calls, CancellationToken cancel = default);

    /// <summary>
    /// Lets commits skip the flush to disk while a movable clock runs through its days, because nobody waits for a single commit then. A
    /// power cut loses the latest commits, but never half of one. The first commit after switching off flushes them all.
    /// </summary>
    void SkipDiskFlush(bool on) { }

    /// <summary>Encrypts what a stolen copy of this database must not show.</summary>
    DataCipher Cipher { get; }

    /// <summary>Counts the callers that have had to share the database with others. While it grows, bulk writers write less at a time.</summary>
    long WaitCount => 0;

    /// <summary>Checks whether a retry may succeed soon: the connection was lost, or the database is starting or busy.</summary>
    bool IsTransient(Exception exception);

    /// <summary>Runs the work while no other host runs work under the same name. See <see cref="NamedLocks"/>.</summary>
    Task<T> WithLockAsync<T>(string name, Func<Task<T>> work) => work();

    /// <summary>
    /// Takes a connection for reading before the work begins. Work that holds a lock for which steps wait needs this:
    /// the waiting steps may hold every other connection of the pool.
    /// </summary>
    Task<T> WithReaderAsync<T>(Func<Func<Query[], Task>, Task<T>> work, CancellationToken cancel) =>
        work(queries => ReadAsync(cancel, queries));

    /// <summary>The free space on the disk, if this machine can know it.</summary>
    long? FreeBytes => null;

    /// <summary>
    /// Updates the database's table statistics. Call it after writing very many rows: a query plan made for a few rows takes seconds on a
    /// whole province.
    /// </summary>
    Task UpdateStatisticsAsync(CancellationToken cancel);

    /// <summary>Updates the statistics of only those tables that have doubled in size since their last update.</summary>
    Task UpdateStaleStatisticsAsync(CancellationToken cancel);

    /// <summary>Does the periodic maintenance that the database does not do by itself.</summary>
    Task MaintainAsync(CancellationToken cancel = default) => Task.CompletedTask;

    /// <summary>The most blocks of new cases that share one commit while no other writer waits.</summary>
    internal int BlocksInCommit => 1;

    /// <summary>For queries only.</summary>
    internal ProceduresDb Open();

    /// <summary>The SQL clause that stops two hosts from taking the same rows. Empty if there is only one host.</summary>
    internal string SkipLocked { get; }

    /// <summary>Writes many rows fast. All tables of one <see cref="ImportAsync"/> call share one transaction.</summary>
    internal Task ImportAsync(IReadOnlyList<ImportTable> tables, CancellationToken cancel = default);
}

/// <summary>One transaction: it reads, and then commits all its rows at once.</summary>
public interface ITransaction
{
    internal static readonly Statement TakeNumbers = new(
        "insert into case_numbers (prefix, year, last) values ($1:text, $2:int, $3:int) on conflict (prefix, year) do update set last = case_numbers.last + $3 returning last"
    );

    Task ReadAsync(params Query[] queries);

    /// <summary>Reserves case numbers and returns the first. They are released if the step does not commit. Only for an exclusive step.</summary>
    /// <param name="count">0 only locks the counter, and returns the next free number</param>
    Task<int> TakeNumbersAsync(string prefix, int year, int count);

    /// <summary>
    /// Writes some rows early. They are stored only if <see cref="CommitAsync"/> succeeds. Only for an exclusive step that has taken a number.
    /// Returns how many rows each statement affected.
    /// </summary>
    Task<int[]> WriteAsync(IReadOnlyList<Call> calls);

    /// <summary>
    /// Writes all rows of the step atomically. Call it once per step. Later calls may be produced while the first ones are being written.
    /// </summary>
    Task CommitAsync(IEnumerable<Call> calls);
}

/// <summary>A row with this key was written by somebody else meanwhile.</summary>
public sealed class LostRaceException(Exception? cause = null)
    : Exception("Another transaction changed the data first.", cause);
