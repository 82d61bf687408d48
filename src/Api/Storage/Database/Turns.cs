namespace Procedures.Api.Storage.Database;

/// <summary>One after the other, on all hosts: for a rule over many cases, which the version of none of them guards. Whoever has a turn asks for no second one.</summary>
public sealed class Turns(IDatabase database)
{
    // few, as each may hold a connection; names that share one only wait for each other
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
