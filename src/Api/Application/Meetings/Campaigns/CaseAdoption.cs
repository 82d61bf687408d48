using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>
/// Lets a campaign count the cases that others have opened: people by hand, or other campaigns. It may crash halfway and
/// run again, because an adopted case and its row are written in one commit.
/// </summary>
[Singleton]
public sealed class CaseAdoption(
    IDatabase database,
    CampaignStore campaigns,
    ScopeFinder scopes,
    CaseRunner runner,
    ReferenceDataCache referenceData
)
{
    // Cases in one commit. A commit of this size is too short for an official to notice.
    private const int BatchSize = 25;

    /// <summary>
    /// Adopts the cases of the subjects in the scope, and of members who have come into the unit with a case since the launch.
    /// </summary>
    internal async Task RunAsync(StoredCampaign campaign, Campaign definition, CancellationToken cancel)
    {
        if (definition.Adopts)
            await database.WithLockAsync($"adopt {campaign.Id} {campaign.Step}", async () =>
            {
                for (var index = 0; index < definition.Opens.Length; index++)
                    await AdoptAsync(campaign, definition, index, cancel);
                return true;
            });
    }

    /// <summary>Returns what a case knows of a campaign that opens or adopts it.</summary>
    internal static ParentCase ParentOf(
        StoredCampaign campaign,
        Campaign definition,
        ReferenceData current,
        DateOnly today
    )
    {
        var given = MilestoneMoves.ParentValuesFor(campaign, definition);
        var unit = definition.Adopts
            ? ScopeFinder.TopOf(definition, campaign.Organisation, current.Directory, today)
            : current.Directory.Root;
        return new(campaign.Id, campaign.Version, campaign.Step, Row: 0)
        {
            Name = campaign.Name,
            Given = given.IsEmpty ? null : given,
            Unit = unit == current.Directory.Root ? null : unit,
        };
    }

    private async Task AdoptAsync(StoredCampaign campaign, Campaign definition, int index, CancellationToken cancel)
    {
        var current = referenceData.Current;
        var parent = ParentOf(campaign, definition, current, campaign.LaunchedAt.Day);
        var takesNewcomers = definition.Opens[index].For is MembersIn;
        var found = await scopes.AdoptableAsync(campaign, definition, index, current, cancel);
        foreach (var batch in found.Where(@case => takesNewcomers || @case.RowState is not null).Chunk(BatchSize))
        {
            if (await campaigns.StateAsync(campaign, cancel) is not (CampaignStates.Opening or CampaignStates.Running))
                return;
            (CaseId Case, Command Command)[] commands =
            [
                .. batch.Select(@case =>
                    (@case.Id, (Command)new AdoptCase(parent with { Row = @case.Key.Row }) { By = Actor.Clock })
                ),
            ];
            var results = await runner.RunUnrelatedSkippingRefusedAsync(commands, cancel);
            // a batch finds only running cases, so a finished case is run alone, which reads it from its entries
            foreach (var ((id, command), result) in commands.Zip(results))
                if (result is RunResult.NotFound)
                    await runner.RunAsync(id, command, cancel: cancel);
        }
    }
}
