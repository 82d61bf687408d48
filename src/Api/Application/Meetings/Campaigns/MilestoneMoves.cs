using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>Updates the cases after a milestone was moved, and emails the units that have not reached it.</summary>
[Singleton]
public sealed class MilestoneMoves(
    CampaignStore campaigns,
    CaseRunner runner,
    CampaignMailer mailer,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    /// <summary>Can be repeated safely. A case that already has the new date gets no entry, and a unit gets no second email.</summary>
    public async Task NotifyAsync(StoredCampaign campaign, Campaign definition, int batchSize, CancellationToken cancel)
    {
        var moves = await campaigns.MovesAsync(campaign, cancel);
        var change = ChangeOf(campaign, definition, moves);
        var after = -1L;
        while (await campaigns.OpenedAfterAsync(campaign, after, batchSize, cancel) is { Count: > 0 } cases)
        {
            await runner.RunUnrelatedSkippingRefusedAsync(
                [.. cases.Select(@case => (@case.Case, (Command)change))],
                cancel
            );
            after = cases[^1].Row;
        }
        foreach (var (number, move) in moves.Index().Skip(campaign.NotifiedMoves))
            await QueueEmailsAsync(campaign, definition, move, number, cancel);
        await campaigns.MarkNotifiedAsync(campaign, cancel);
    }

    /// <summary>Returns the command that gives a sub-case the campaign's current dates.</summary>
    internal static ChangeCampaign ChangeOf(
        StoredCampaign campaign,
        Campaign definition,
        IReadOnlyList<MilestoneMoved> moves
    ) =>
        new(campaign.Name, ParentValuesFor(campaign, definition), moves.Count == 0 ? "" : moves[^1].Reason)
        {
            By = Actor.Clock,
            Campaign = campaign.Id,
        };

    /// <summary>Emails the new date to each unit that has not reached the milestone.</summary>
    private async Task QueueEmailsAsync(
        StoredCampaign campaign,
        Campaign definition,
        MilestoneMoved move,
        int number,
        CancellationToken cancel
    )
    {
        var current = referenceData.Current;
        var today = clock.Today;
        var batch = new CampaignLetter.LetterBatch(current, today);
        foreach (
            var (index, milestone) in definition.Milestones.Index().Where(indexed => indexed.Item.Id == move.Milestone)
        )
        foreach (var (due, organisation, count) in await campaigns.WaitingAsync(campaign, index, cancel))
            if (current.Directory.Find(organisation) is not null)
                batch.Add(["handler"], new(index, milestone, count, due), organisation);
        foreach (var letter in batch.Letters)
            await mailer.QueueAsync(
                campaign,
                letter,
                today,
                $"Hạn dời từ {move.From.Print()} đến {move.To.Print()}. Lý do: {move.Reason}",
                isBeforeDue: true,
                cancel,
                $"/moved-{number}"
            );
    }

    /// <summary>Returns the values from the launching case that the milestones refer to.</summary>
    public static ImmutableSortedDictionary<string, JsonElement> ParentValuesFor(
        StoredCampaign campaign,
        Campaign definition
    ) =>
        campaign
            .Launch.Given.Where(pair => definition.Looks.Any(reference => reference.Name == pair.Key))
            .ToImmutableSortedDictionary();
}
