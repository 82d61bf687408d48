namespace Procedures.Api.Storage.Database;

/// <summary>
/// Runs work of the same name one at a time across all hosts. It is for rules over many cases, which the version of a single case cannot
/// guard. Code that holds a lock must not ask the same instance for a second one. If an unresponsive host loses its
/// lock, the work's further writes fail.
/// </summary>
/// <param name="semaphoreCount">only a few, because each may hold a connection; names that share a semaphore merely wait for each other</param>
[Singleton]
public sealed class NamedLocks(IDatabase database, int semaphoreCount = 16)
{
    private readonly SemaphoreSlim[] semaphores =
    [
        .. Enumerable.Range(0, semaphoreCount).Select(_ => new SemaphoreSlim(1)),
    ];

    public Task<T> WithLockAsync<T>(string name, Func<Task<T>> work) => WithLocksAsync([name], work);

    /// <summary>Runs work that needs several locks. Everybody takes them in the same order, so no two wait for each other.</summary>
    public Task<T> WithLocksAsync<T>(IEnumerable<string> names, Func<Task<T>> work)
    {
        PageReads.StopCaching();
        var sorted = new SortedSet<string>(names, StringComparer.Ordinal);
        var numbers = sorted.Select(name => (uint)name.GetHashCode(StringComparison.Ordinal) % semaphores.Length);
        foreach (var name in sorted)
            work = WithDatabaseLock(name, work);
        foreach (var number in numbers.Distinct().Order())
            work = WithSemaphore(semaphores[number], work);
        return work();
    }

    private Func<Task<T>> WithDatabaseLock<T>(string name, Func<Task<T>> work) =>
        () => database.WithLockAsync(name, work);

    private static Func<Task<T>> WithSemaphore<T>(SemaphoreSlim semaphore, Func<Task<T>> work) =>
        async () =>
        {
            await semaphore.WaitAsync();
            try
            {
                return await work();
            }
            finally
            {
                semaphore.Release();
            }
        };
}
