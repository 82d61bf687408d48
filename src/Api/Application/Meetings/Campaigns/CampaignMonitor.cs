using System.Collections.Concurrent;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>
/// Counts the results of running campaigns. When they may be enough, it notifies the launching case, which decides whether to end.
/// </summary>
[Singleton]
public sealed class CampaignMonitor(
    CampaignStore campaigns,
    CaseRunner runner,
    CaseAdoption adoption,
    ReferenceDataCache referenceData,
    CaseClock clock,
    Quarantine quarantine
)
{
    private const int BatchSize = 500;

    // The date and open count at the last check. A campaign is checked daily, and whenever it may be able to end.
    private readonly ConcurrentDictionary<(CaseId, string), (DateOnly Day, int? Open)> lastChecks = [];

    /// <summary>How many campaigns the last run checked.</summary>
    internal int Running { get; private set; }

    /// <summary>Returns how many campaigns this run ended.</summary>
    public async Task<int> RunAsync(CancellationToken cancel = default)
    {
        var endAskingWork = new Batches<StoredCampaign>(WorkKind.CampaignEnds, CampaignLauncher.KeyOf, batch =>
            EndAskingAsync(batch[0], cancel)
        );
        await quarantine.RunAsync(endAskingWork, await campaigns.EndingAsync(cancel), cancel);
        var ended = 0;
        var running = await campaigns.RunningAsync(cancel);
        Running = running.Length;
        var withOpenCases = await campaigns.FilterWithOpenSubCasesAsync(running, cancel);
        foreach (var campaign in running)
        {
            var today = clock.Today;
            var definition = campaign.DefinitionIn(referenceData.Current);
            if (definition is null)
                continue;
            var hasOpen = withOpenCases.Contains((campaign.Id, campaign.Step));
            var openCount = await CountOpenIfDecisiveAsync(campaign, definition, hasOpen, cancel);
            if (lastChecks.TryGetValue((campaign.Id, campaign.Step), out var last) && last == (today, openCount))
                continue;
            if (await quarantine.TryAsync(WorkKind.CampaignEnds, CampaignLauncher.KeyOf(campaign), CheckAsync, cancel))
                lastChecks[(campaign.Id, campaign.Step)] = (today, openCount);

            async Task CheckAsync() => ended += await TryEndAsync(campaign, definition, today, cancel) ? 1 : 0;
        }
        return ended;
    }

    private async Task<bool> TryEndAsync(
        StoredCampaign campaign,
        Campaign definition,
        DateOnly today,
        CancellationToken cancel
    )
    {
        await adoption.RunAsync(campaign, definition, cancel);
        var directory = referenceData.Current.Directory;
        var counts = TallySums.Sum(
            await campaigns.TalliesAsync(campaign, today, cancel: cancel),
            definition,
            directory,
            ScopeFinder.TopOf(definition, campaign.Organisation, directory, today),
            today
        );
        if (!definition.Told.IsEmpty)
            counts = GivenAnswer.Add(counts, await campaigns.AnswersAsync(campaign, directory, cancel));
        var end = new EndCampaign(campaign.Step, counts) { By = Actor.Clock };
        return await runner.RunAsync(campaign.Id, end, cancel: cancel) is RunResult.Done { Wrote: true };
    }

    /// <summary>Returns how many cases are open; null while that number cannot end the campaign.</summary>
    private async Task<int?> CountOpenIfDecisiveAsync(
        StoredCampaign campaign,
        Campaign definition,
        bool hasOpen,
        CancellationToken cancel
    ) =>
        definition.Waits switch
        {
            Campaign.None => null,
            Campaign.All => hasOpen ? null : 0,
            _ => await campaigns.CountOpenAsync(campaign, cancel),
        };

    /// <summary>Stops asking the units that have not answered, once the answers have been processed or the question was withdrawn.</summary>
    private async Task EndAskingAsync(StoredCampaign campaign, CancellationToken cancel)
    {
        var end = new EndAsking(campaign.State == CampaignStates.Withdrawn)
        {
            By = Actor.Clock,
            Campaign = campaign.Id,
            Discarded = campaign.State == CampaignStates.Discarded,
        };
        var after = -1L;
        while (await campaigns.OpenedAfterAsync(campaign, after, BatchSize, cancel) is { Count: > 0 } cases)
        {
            await runner.RunUnrelatedSkippingRefusedAsync(
                [.. cases.Select(@case => (@case.Case, (Command)end))],
                cancel
            );
            after = cases[^1].Row;
        }
        await campaigns.TryChangeStateAsync(campaign, campaign.State, CampaignStates.Ended, cancel);
    }
}
