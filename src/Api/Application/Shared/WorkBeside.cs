namespace Procedures.Api.Application.Shared;

/// <summary>
/// Work beside the requests, as long as the host runs. Whatever leaves a service as a fault stops the whole program, and being told to stop is one where the
/// host itself goes on: here it ends the work and nothing else.
/// </summary>
public abstract class WorkBeside : BackgroundService
{
    /// <summary>Goes on until it is told to stop.</summary>
    protected abstract Task WorkAsync(CancellationToken stopping);

    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            await WorkAsync(stoppingToken);
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // told to stop
        }
    }
}
