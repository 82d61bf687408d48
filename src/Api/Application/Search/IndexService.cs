using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Search;

namespace Procedures.Api.Application.Search;

/// <summary>Keeps the search index up to date. It is no job of Quartz, because it also runs beside a movable clock.</summary>
internal sealed class IndexService(
    SearchIndexer indexer,
    FrozenPapers papers,
    DemoMode demo,
    IClockAdvance advance,
    ILogger<IndexService> log
) : WorkBeside
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(3);

    protected override async Task WorkAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(Pause);
        while (await timer.WaitForNextTickAsync(stopping))
        {
            try
            {
                if (advance.IsMoving)
                    continue;
                // the index takes only frozen papers, and the demo has no job that freezes them
                if (demo.LivedIn)
                    await papers.FreezeWaitingAsync(stopping);
                await indexer.CatchUpAsync(stopping);
            }
#pragma warning disable CA1031 // the queue keeps the work for the next tick
            catch (Exception fault) when (fault is not OperationCanceledException || !stopping.IsCancellationRequested)
#pragma warning restore CA1031
            {
                log.LogError(fault, "The search index could not be updated; it is tried again.");
            }
        }
    }
}
