using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>
/// Prepares a launch before it opens cases: it sends moved milestones to the cases, stores the scope, and adopts
/// existing cases.
/// </summary>
[Singleton]
public sealed class LaunchPreparation(
    IDatabase database,
    CampaignStore campaigns,
    ScopeFinder scopes,
    MilestoneMoves moves,
    CaseAdoption adoption,
    SuggestionFinder suggestions,
    CaseClock clock
)
{
    private const int ScopeBatchSize = 2_000;

    // Scope rows in one commit while other users are writing.
    private const int ScopeBatchSizeWhenBusy = 250;

    /// <param name="batchSize">how many cases are updated with a moved milestone in one commit</param>
    internal async Task RunAsync(
        StoredCampaign campaign,
        Campaign definition,
        ReferenceData current,
        int batchSize,
        CancellationToken cancel
    )
    {
        if (campaign.Moves > campaign.NotifiedMoves)
            await moves.NotifyAsync(campaign, definition, batchSize, cancel);
        if (campaign.State == CampaignStates.Preparing)
            await StoreScopeOnceAsync(campaign, definition, current, cancel);
        if (definition.Adopts && current.Definitions.Find(campaign.Version) is { } workflow)
            await suggestions.DropCoveredAsync(workflow, campaign.Organisation, clock.Today);
    }

    internal Task AdoptAsync(StoredCampaign campaign, Campaign definition, CancellationToken cancel) =>
        adoption.RunAsync(campaign, definition, cancel);

    /// <summary>Storing a scope first deletes the old rows, so only the first host may do it.</summary>
    private Task<bool> StoreScopeOnceAsync(
        StoredCampaign campaign,
        Campaign definition,
        ReferenceData current,
        CancellationToken cancel
    ) => database.WithLockAsync($"scope {campaign.Id} {campaign.Step}", async () =>
        {
            var isFirst = await campaigns.IsPreparingAsync(campaign, cancel);
            if (isFirst)
                await StoreScopeAsync(campaign, definition, current, cancel);
            return isFirst;
        });

    private async Task StoreScopeAsync(
        StoredCampaign campaign,
        Campaign definition,
        ReferenceData current,
        CancellationToken cancel
    )
    {
        await campaigns.ClearAsync(campaign, cancel);
        var block = new List<ScopeSubject>(ScopeBatchSize);
        var pendingWrite = Task.CompletedTask;
        var waitCount = database.WaitCount;
        var batchSize = ScopeBatchSize;
        await foreach (
            var subject in scopes.FindAsync(definition, campaign.Launch, campaign.Organisation, current, cancel)
        )
        {
            block.Add(subject);
            if (block.Count >= batchSize)
                await WriteAsync();
        }
        if (block.Count > 0)
            await WriteAsync();
        await pendingWrite;
        await campaigns.CompleteScopeAsync(campaign, cancel);

        // Writes one block while the next block is being found.
        async Task WriteAsync()
        {
            await pendingWrite;
            var found = block;
            pendingWrite = Task.Run(
                () => campaigns.AddToScopeAsync(campaign, found, current.Directory, clock.Today, cancel),
                cancel
            );
            batchSize = database.WaitCount > waitCount ? ScopeBatchSizeWhenBusy : ScopeBatchSize;
            waitCount = database.WaitCount;
            block = new List<ScopeSubject>(batchSize);
        }
    }
}
