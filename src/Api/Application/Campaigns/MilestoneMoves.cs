using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Application.Campaigns;

/// <summary>Notifies a campaign's cases that a milestone was moved, and mails the units that have not reached it.</summary>
public sealed class MilestoneMoves(
    CampaignStore campaigns,
    CaseRunner runner,
    CampaignPost post,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    /// <summary>Can be repeated safely. A case that already has the new day gets no entry, and a unit gets no second mail.</summary>
    public async Task NotifyAsync(StoredCampaign campaign, Campaign drawn, int block, CancellationToken cancel)
    {
        var moves = await campaigns.MovesAsync(campaign, cancel);
        var change = ChangeOf(campaign, drawn, moves);
        var after = -1L;
        while (await campaigns.OpenedAfterAsync(campaign, after, block, cancel) is { Count: > 0 } cases)
        {
            await runner.HandleManyAsync([.. cases.Select(@case => (@case.Case, (Command)change))], cancel);
            after = cases[^1].Row;
        }
        foreach (var (number, move) in moves.Index().Skip(campaign.NotifiedMoves))
            await WriteAsync(campaign, drawn, move, number, cancel);
        await campaigns.MarkNotifiedAsync(campaign, cancel);
    }

    /// <summary>Returns the command that gives a sub-case the campaign's present days.</summary>
    internal static ChangeCampaign ChangeOf(
        StoredCampaign campaign,
        Campaign drawn,
        IReadOnlyList<MilestoneMoved> moves
    ) => new(campaign.Name, GivenFor(campaign, drawn), moves.Count == 0 ? "" : moves[^1].Reason) { By = Actor.Clock };

    /// <summary>Mails the new day to the person responsible for each unit that has not reached the milestone.</summary>
    private async Task WriteAsync(
        StoredCampaign campaign,
        Campaign drawn,
        MilestoneMoved move,
        int number,
        CancellationToken cancel
    )
    {
        var current = referenceData.Current;
        var today = clock.Today;
        var pile = new CampaignLetter.Pile(current, today);
        foreach (var (at, milestone) in drawn.Milestones.Index().Where(indexed => indexed.Item.Id == move.Milestone))
        foreach (var (due, organisation, count) in await campaigns.WaitingAsync(campaign, at, cancel))
            if (current.Directory.Find(organisation) is not null)
                pile.Add(["handler"], new(at, milestone, count, due), organisation);
        foreach (var letter in pile.Letters)
            await post.QueueAsync(
                campaign,
                letter,
                today,
                $"Hạn dời từ {move.From.Print()} đến {move.To.Print()}. Lý do: {move.Reason}",
                ahead: true,
                cancel,
                $"/moved-{number}"
            );
    }

    /// <summary>Returns the values from the launching case that the milestones refer to.</summary>
    public static ImmutableSortedDictionary<string, JsonElement> GivenFor(StoredCampaign campaign, Campaign drawn) =>
        campaign
            .Launch.Given.Where(pair => drawn.Looks.Any(reference => reference.Name == pair.Key))
            .ToImmutableSortedDictionary();
}
