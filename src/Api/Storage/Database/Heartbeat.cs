namespace Procedures.Api.Storage.Database;

/// <summary>Repeats an action every five seconds, until it is disposed. It shows that the holder of a lock or claim is still alive.</summary>
public sealed class Heartbeat : IAsyncDisposable
{
    private readonly PeriodicTimer timer = new(TimeSpan.FromSeconds(5));
    private readonly Task beating;

    public Heartbeat(Func<Task> beat) => beating = BeatAsync(beat);

    /// <summary>Waits for a beat that has begun.</summary>
    public async ValueTask DisposeAsync()
    {
        timer.Dispose();
        await beating;
    }

    private async Task BeatAsync(Func<Task> beat)
    {
        // A failed beat is only a missed one. The holder's own work meets the same fault, and reports it.
        while (await timer.WaitForNextTickAsync())
            await Task.Run(beat).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
