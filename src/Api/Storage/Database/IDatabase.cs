using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// The database, as commands see it: they read, decide, and hand over all their rows at once.
/// Only this project can make a <see cref="Query"/> or a <see cref="Call"/>. The layers above get them from stores and put them into one transaction.
/// </summary>
public interface IDatabase
{
    /// <summary>
    /// Runs a step. What it commits is durable when the task ends. An <paramref name="alone"/> step is one that takes a number: whoever else takes
    /// one waits until it has committed.
    /// </summary>
    /// <exception cref="LostRaceException">Somebody else wrote first; read again and decide again.</exception>
    Task<T> RunAsync<T>(Func<ITransaction, Task<T>> step, bool alone = false, CancellationToken cancel = default);

    /// <summary>
    /// The same for a step alone that is found undone and run again if it is lost: its commit need not come to the disk by itself. A power cut may take the latest of such steps, and never half
    /// of one; the next commit of anybody else, and so whatever is done because of them, brings them there first.
    /// </summary>
    Task<T> RunRepeatableAsync<T>(Func<ITransaction, Task<T>> step, CancellationToken cancel) =>
        RunAsync(step, alone: true, cancel);

    /// <summary>Reads, in one round trip where the database can.</summary>
    Task ReadAsync(CancellationToken cancel, params Query[] queries);

    /// <summary>Writes in one transaction; answers how many rows each statement touched.</summary>
    Task<int[]> WriteAsync(IReadOnlyList<Call> calls, CancellationToken cancel = default);

    /// <summary>
    /// While a clock that can be moved goes through its days nobody waits for any single commit, and they need not come to the disk one by one: a power cut takes the latest of
    /// them, and never half of one. The first commit after it has ended brings all of them there.
    /// </summary>
    void Hurry(bool on) { }

    /// <summary>Encrypts what a stolen copy of this database must not show.</summary>
    DataCipher Cipher { get; }

    /// <summary>How many have had to share the database with others so far: while it grows, whoever writes a great deal writes less at a time.</summary>
    long Waited => 0;

    /// <summary>Whether the same may work in a moment: the connection went, the database is starting or busy.</summary>
    bool IsPassing(Exception exception);

    /// <summary>Works while no other host does under the same name; see <see cref="Turns"/>.</summary>
    Task<T> BeforeOtherHostsAsync<T>(string name, Func<Task<T>> work) => work();

    /// <summary>
    /// Takes a connection for reading before the work begins. Work that holds a lock for which steps wait needs this:
    /// the waiting steps may hold every other connection of the pool.
    /// </summary>
    Task<T> WithReaderAsync<T>(Func<Func<Query[], Task>, Task<T>> work, CancellationToken cancel) =>
        work(queries => ReadAsync(cancel, queries));

    /// <summary>The room that is left on the disk, where this machine can know it.</summary>
    long? FreeBytes => null;

    /// <summary>Has the database look how large its tables have become, after whoever writes a great many rows: a plan made for a handful takes seconds over a province.</summary>
    Task MeasureAsync(CancellationToken cancel);

    /// <summary>The same of those tables alone that have become twice as large since it looked last, whoever wrote them.</summary>
    Task MeasureGrownAsync(CancellationToken cancel);

    /// <summary>Now and then: what the database does not see to by itself.</summary>
    Task TidyAsync(CancellationToken cancel = default) => Task.CompletedTask;

    /// <summary>So many blocks of new cases share a commit at most, while nobody else waits.</summary>
    internal int BlocksInCommit => 1;

    /// <summary>For queries only.</summary>
    internal ProceduresDb Open();

    /// <summary>What a statement adds so that two hosts do not take the same rows; empty where there is one host.</summary>
    internal string SkipLocked { get; }

    /// <summary>Writes many rows fast, in the transaction of the other ones of the same <see cref="ImportAsync"/>.</summary>
    internal Task ImportAsync(IReadOnlyList<ImportTable> tables, CancellationToken cancel = default);
}

/// <summary>One transaction: it reads, and then commits all its rows at once.</summary>
public interface ITransaction
{
    Task ReadAsync(params Query[] queries);

    /// <summary>Takes numbers of a register of case numbers; returns the first. Given back when the step does not commit. Only for a step alone.</summary>
    Task<int> TakeNumbersAsync(string prefix, int year, int count);

    /// <summary>Writes some rows ahead of the others; they stand or fall with <see cref="CommitAsync"/>. Only for a step alone that has taken a number. Answers how many rows each statement touched.</summary>
    Task<int[]> WriteAsync(IReadOnlyList<Call> calls);

    /// <summary>Writes all rows of the step, at once or not at all. Once for each step. The calls may be made while the first ones are written.</summary>
    Task CommitAsync(IEnumerable<Call> calls);
}

/// <summary>A row with this key was written by somebody else meanwhile.</summary>
public sealed class LostRaceException(Exception? cause = null) : Exception("Somebody else wrote first.", cause);
