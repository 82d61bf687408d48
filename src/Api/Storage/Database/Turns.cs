namespace Procedures.Api.Storage.Database;

/// <summary>
/// Runs work of the same name one at a time across all hosts. It is for rules over many cases, which the version of a single case cannot
/// guard. Code that holds a turn must not ask for a second one. If a silent host loses its turn, the work's further writes fail.
/// </summary>
public sealed class Turns(IDatabase database)
{
    // only a few, because each may hold a connection; names that share a semaphore merely wait for each other
    private readonly SemaphoreSlim[] doors = [.. Enumerable.Range(0, 16).Select(_ => new SemaphoreSlim(1))];

    public async Task<T> TakeAsync<T>(string name, Func<Task<T>> work)
    {
        var door = doors[(uint)name.GetHashCode(StringComparison.Ordinal) % doors.Length];
        await door.WaitAsync();
        try
        {
            return await database.BeforeOtherHostsAsync(name, work);
        }
        finally
        {
            door.Release();
        }
    }
}
