using System.Threading.Channels;

namespace Procedures.Api.Application.Shared;

/// <summary>
/// Background work that runs in rounds: after each pause, and at once when it is woken. Its pending work is stored in
/// the database, so a
/// round that fails is logged and tried again, a little later each time.
/// </summary>
/// <param name="name">the name of the work in log messages: "Recounting deadlines"</param>
/// <param name="pause">between two rounds; <see cref="Timeout.InfiniteTimeSpan"/> if only <see cref="Wake"/> begins one</param>
public abstract class RepeatedWork(string name, TimeSpan pause, ILogger log) : BackgroundWork
{
    private const int FirstRetrySeconds = 2;
    private const int MaxRetrySeconds = 30;

    // holds at most one signal, because one round serves all earlier signals
    private readonly Channel<bool> wakeUps = Channel.CreateBounded<bool>(1);

    /// <summary>False: the first round waits for a pause, like every other.</summary>
    protected virtual bool BeginsAtOnce => false;

    public void Wake() => wakeUps.Writer.TryWrite(true);

    protected abstract Task RunRoundAsync(CancellationToken stopping);

    protected sealed override async Task WorkAsync(CancellationToken stopping)
    {
        var wait = BeginsAtOnce ? TimeSpan.Zero : pause;
        var retrySeconds = 0;
        while (true)
        {
            await WaitAsync(wait, stopping);
            try
            {
                await RunRoundAsync(stopping);
                retrySeconds = 0;
                wait = pause;
            }
#pragma warning disable CA1031 // a fault ends the round, and not the host
            catch (Exception fault) when (fault is not OperationCanceledException || !stopping.IsCancellationRequested)
#pragma warning restore CA1031
            {
                retrySeconds = Math.Clamp(2 * retrySeconds, FirstRetrySeconds, MaxRetrySeconds);
                wait = TimeSpan.FromSeconds(retrySeconds);
                log.LogError(fault, "{Work} failed. Retrying in {Seconds} s.", name, retrySeconds);
            }
        }
    }

    private async Task WaitAsync(TimeSpan timeout, CancellationToken stopping)
    {
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        waiting.CancelAfter(timeout);
        Task wakeUp = wakeUps.Reader.ReadAsync(waiting.Token).AsTask();
        await wakeUp.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stopping.ThrowIfCancellationRequested();
    }
}
