using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Reports.Search;

namespace Procedures.Api.Application.Reports.Search;

/// <summary>Keeps the search index up to date. It is not a Quartz job, because it must also run with a movable clock.</summary>
internal sealed class IndexService(
    SearchIndexer indexer,
    FrozenPapers papers,
    DemoMode demo,
    IClockAdvance advance,
    Quarantine quarantine,
    ILogger<IndexService> log
) : RepeatedWork("Updating the search index", TimeSpan.FromSeconds(3), log)
{
    protected override async Task RunRoundAsync(CancellationToken stopping)
    {
        if (advance.IsMoving)
            return;
        // the index takes only frozen papers, and the demo has no job that freezes them
        if (demo.LivedIn)
            await papers.FreezeWaitingAsync(stopping);
        await quarantine.WatchAsync(
            WorkKind.Search,
            nameof(IndexService),
            () => indexer.CatchUpAsync(stopping),
            stopping
        );
    }
}
