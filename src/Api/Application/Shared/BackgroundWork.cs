namespace Procedures.Api.Application.Shared;

/// <summary>
/// Background work that runs as long as the host does. Any exception that leaves a service stops the whole program, even a cancellation
/// while the host keeps running. This class catches that cancellation, so it ends only the work.
/// </summary>
public abstract class BackgroundWork : BackgroundService
{
    /// <summary>Runs until it is cancelled.</summary>
    protected abstract Task WorkAsync(CancellationToken stopping);

    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            await WorkAsync(stoppingToken);
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // a normal stop
        }
    }
}
