using System.Diagnostics;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>
/// Carries out a launch. It stores the scope once, then opens the cases in blocks and commits each block with its rows. It may be stopped,
/// crash halfway, or run on several hosts at once: each row that is still planned gets exactly one case.
/// </summary>
/// <remarks>It lets other writers go first, but only those on the same host.</remarks>
[Singleton]
public sealed class CampaignLauncher(
    IDatabase database,
    CampaignStore campaigns,
    LaunchPreparation preparation,
    CaseRunner runner,
    Quarantine quarantine,
    ReferenceDataCache referenceData,
    CaseClock clock,
    ILogger<CampaignLauncher> log
) : IDisposable
{
    // Cases in one commit while other users are writing. A commit of this size is too short for an official to notice.
    private const int CaseBatchSizeWhenBusy = 25;

    // After a small commit, pause this many times as long as it took. Its database pages and garbage slow down the next request.
    private const int PauseFactor = 2;

    // In milliseconds. The pause is limited because a slow commit may have been waiting rather than working.
    private const int MaxPauseMilliseconds = 100;

    // After this many small commits (about a second) in which nobody had to wait, assume that no other user is working.
    private const int CommitsUntilIdle = 50;

    // Update the database's statistics after this many new cases, and again after each tenfold increase.
    private const int CasesUntilAnalyse = 2_000;

    private readonly SemaphoreSlim oneAtATime = new(1);

    /// <summary>How many cases are decided and written together. Blocks are smaller while other users have to wait.</summary>
    internal int BatchSize { get; set; } = 200;

    /// <summary>Continues all unfinished launches and returns how many cases were opened.</summary>
    public async Task<int> RunAsync(CancellationToken cancel = default)
    {
        await oneAtATime.WaitAsync(cancel);
        try
        {
            var opened = 0;
            var launchWork = new Batches<StoredCampaign>(WorkKind.Launches, KeyOf, async batch =>
                opened += await CarryOutAsync(batch[0], cancel)
            );
            await quarantine.RunAsync(launchWork, await campaigns.UnfinishedAsync(cancel), cancel);
            return opened;
        }
        finally
        {
            oneAtATime.Release();
        }
    }

    public void Dispose() => oneAtATime.Dispose();

    internal static string KeyOf(StoredCampaign campaign) => $"{campaign.Id} {campaign.Step}";

    internal async Task<int> CarryOutAsync(StoredCampaign campaign, CancellationToken cancel)
    {
        var current = await referenceData.RefreshAsync(cancel);
        if (campaign.DefinitionIn(current) is not { } definition)
            throw new KeyNotFoundException($"{campaign.Version} opens nothing at {campaign.Step}.");
        await preparation.RunAsync(campaign, definition, current, BatchSize, cancel);
        var opened = 0;
        do
        {
            await preparation.AdoptAsync(campaign, definition, cancel);
            for (var index = 0; index < definition.Opens.Length; index++)
            {
                var (more, isComplete) = await OpenAsync(campaign, definition, index, cancel);
                opened += more;
                if (!isComplete)
                    return opened;
            }
            // somebody else may have opened a subject's case first, while this launch was running
            await preparation.AdoptAsync(campaign, definition, cancel);
            await CloseRemovedAsync(campaign, cancel);
        } while (
            !await campaigns.TryMarkRunningAsync(campaign, cancel)
            && await campaigns.StateAsync(campaign, cancel) == CampaignStates.Opening
        );
        if (opened >= CasesUntilAnalyse)
            await database.UpdateStaleStatisticsAsync(cancel);
        return opened;
    }

    /// <summary>
    /// Opens the cases of one procedure. Returns how many, and whether it finished. It does not finish if somebody stops the campaign.
    /// </summary>
    private async Task<(int Opened, bool IsComplete)> OpenAsync(
        StoredCampaign campaign,
        Campaign definition,
        int index,
        CancellationToken cancel
    )
    {
        var opened = 0;
        var nextAnalyseAt = CasesUntilAnalyse;
        var waitCount = database.WaitCount;
        var idleCommits = CommitsUntilIdle;
        var parent = CaseAdoption.ParentOf(campaign, definition, referenceData.Current, campaign.LaunchedAt.Day);
        await using var pipeline = new OpeningPipeline<PlannedBlock>(
            runner,
            database,
            definition.Opens[index].Begins,
            async (read, last, within) =>
            {
                idleCommits = database.WaitCount > waitCount ? 0 : idleCommits + 1;
                waitCount = database.WaitCount;
                var rows = await campaigns.PlannedAsync(
                    read,
                    campaign,
                    index,
                    last?.Last ?? -1,
                    idleCommits < CommitsUntilIdle ? Math.Min(BatchSize, CaseBatchSizeWhenBusy) : BatchSize,
                    lockRows: within
                );
                return new PlannedBlock(
                    campaigns,
                    referenceData,
                    clock,
                    campaign,
                    index,
                    rows,
                    [.. rows.Select(row => OpenCommandFor(row, campaign, index, parent))]
                )
                {
                    YieldsToUsers = idleCommits < CommitsUntilIdle,
                };
            },
            log,
            cancel
        );
        while (
            !cancel.IsCancellationRequested && await campaigns.StateAsync(campaign, cancel) == CampaignStates.Opening
        )
        {
            var began = Stopwatch.GetTimestamp();
            if (await pipeline.OpenAsync() is not var (count, plan))
                return (opened, true);
            // the launch makes progress, so earlier crashes must not count against it in the quarantine
            if (opened == 0 && count > 0)
                await quarantine.ForgetAsync(WorkKind.Launches, KeyOf(campaign));
            opened += count;
            if (plan.YieldsToUsers)
                await Task.Delay(
                    TimeSpan.FromMilliseconds(
                        Math.Min(Stopwatch.GetElapsedTime(began).TotalMilliseconds * PauseFactor, MaxPauseMilliseconds)
                    ),
                    CancellationToken.None
                );
            if (opened < nextAnalyseAt)
                continue;
            await database.UpdateStaleStatisticsAsync(cancel);
            nextAnalyseAt *= 10;
        }
        return (opened, false);
    }

    private OpenCase OpenCommandFor(PlannedRow row, StoredCampaign campaign, int index, ParentCase parent)
    {
        var directory = referenceData.Current.Directory;
        // If a member's cell has ended, the case opens in the cell's successor. An organisation that has ended gets no case.
        var place = row.Person is null
            ? row.Organisation
            : directory.SuccessorAt(row.Organisation, clock.Today) ?? row.Organisation;
        var subject = row.Person is { } person
            ? new Subject(Subject.Member, person, null, "")
            : new Subject(Subject.OrganisationKind, null, row.Organisation, directory.NameOf(row.Organisation));
        var data = campaign
            .Launch.Rows.FirstOrDefault(formRow => new ScopeKey(formRow.Opens, formRow.Row).Row == row.Row)
            ?.Data
            ?? campaign.Launch.Data.ElementAtOrDefault(index);
        return new OpenCase(
            CaseIds.New(),
            place,
            subject,
            data.ValueKind == JsonValueKind.Undefined ? CaseJson.Empty : data
        )
        {
            By = Actor.Clock,
            Occasion = campaign.Launch.Period is { } period ? new Occasion(period) : null,
            Parent = parent with { Row = row.Row },
        };
    }

    /// <summary>
    /// Ends the cases whose subjects were removed from the scope, even if somebody has work in them. Adopted cases
    /// continue.
    /// </summary>
    private async Task CloseRemovedAsync(StoredCampaign campaign, CancellationToken cancel)
    {
        foreach (var (@case, ground) in await campaigns.LeavingAsync(campaign, cancel))
        {
            var reason = $"{campaign.Name}: đưa ra khỏi phạm vi, {ScopeGrounds.NameOf(ground).Vi.ToLowerInvariant()}.";
            if (
                await runner.RunAsync(
                    @case,
                    new LeaveScope(reason) { By = Actor.Clock, Campaign = campaign.Id },
                    cancel: cancel
                )
                is RunResult.Refused refused
            )
                log.LogWarning(
                    "Case {Case} is no longer in its campaign's scope and could not be closed: {Reason}",
                    @case,
                    refused.Refusal.Sentence.En
                );
        }
    }
}
