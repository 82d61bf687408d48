using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>What must hold each night when campaigns of several levels count the same subjects.</summary>
internal sealed class CampaignChecks(Turn turn)
{
    private Findings Findings => turn.Office.Findings;

    public async Task RunAsync()
    {
        CaseState[] cases =
        [
            .. turn.Desk.Cases.All.Where(@case => @case.Outcome is not (CaseEnds.Discarded or ScopeChange.OutOfScope)),
        ];
        CheckOneCaseEach(cases);
        var counted = cases
            .SelectMany(@case => @case.CountedBy(), (@case, campaign) => (Case: @case, Campaign: campaign))
            .ToLookup(pair => pair.Campaign.Case);
        foreach (var campaign in await turn.Office.Get<CampaignStore>().RunningAsync())
            if (turn.Office.Reference.Definitions.Find(campaign.Version)!.AdoptsCases)
                await CheckBoardAsync(campaign, [.. counted[campaign.Id]]);
    }

    private void CheckOneCaseEach(CaseState[] cases)
    {
        var doubled = cases
            .Where(@case => @case.Occasion?.Period is not null)
            .GroupBy(@case => (@case.Procedure, @case.Occasion!.Key, @case.Subject.Person, @case.Subject.Organisation))
            .Where(same => same.Count() > 1 && same.Any(@case => !@case.AllCampaigns().IsEmpty));
        foreach (var same in doubled)
            Findings.Add("a subject has two cases for a period", string.Join(", ", same.Select(@case => @case.Number)));
    }

    private async Task CheckBoardAsync(StoredCampaign campaign, (CaseState Case, ParentCase Campaign)[] counted)
    {
        var tallies = (await turn.Office.Get<CampaignStore>().TalliesAsync(campaign, turn.Today)).Values;
        var board = (Open: tallies.Sum(tally => tally.Open), Done: tallies.Sum(tally => tally.Done));
        var done = counted.Count(pair => pair.Campaign.Progress?.Done is not null);
        var open = counted.Count(pair => pair.Campaign.Progress?.Done is null && !pair.Case.IsClosed);
        Findings.AddUnless(board == (open, done), "a board disagrees with its cases", () =>
            $"{campaign.Name}: {board} open and done against {(open, done)}"
        );
    }
}
