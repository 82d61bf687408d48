using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Campaigns;

/// <summary>A case counts in the campaign that opened it and in those that have adopted it. Each keeps its own progress.</summary>
public static class CountingCampaigns
{
    /// <summary>The campaigns that opened or adopted the case, in that order. It may have left some of them.</summary>
    public static ImmutableArray<ParentCase> AllCampaigns(this CaseState @case)
    {
        var adopters = @case.AdoptedBy ?? [];
        return @case.Parent is { } parent ? adopters.Insert(0, parent) : adopters;
    }

    /// <summary>The campaigns that count the case now.</summary>
    public static ImmutableArray<ParentCase> CountedBy(this CaseState @case) =>
        @case.AllCampaigns().RemoveAll(campaign => campaign.HasLeft);

    /// <summary>
    /// Returns the campaign within which an organisation works on the case together with others: the highest one that
    /// covers the organisation. Null if none does, as for the committee above a cell that has launched its own.
    /// </summary>
    public static ParentCase? CampaignAt(
        this CaseState @case,
        OrganisationId place,
        OrganisationDirectory tree,
        DateOnly on
    ) =>
        @case
            .CountedBy()
            .Where(campaign => campaign.Unit is not { } unit || tree.IsWithin(place, unit, on))
            .Reverse()
            .MinBy(campaign => campaign.Unit is { } unit ? tree.AncestorsAt(unit, on).Count : 0);

    /// <param name="campaign">the launching case; null: the one that opened this case</param>
    internal static CaseState WithCampaign(this CaseState @case, CaseId? campaign, Func<ParentCase, ParentCase> change)
    {
        if (campaign is null || campaign == @case.Parent?.Case)
            return @case with { Parent = change(@case.Parent!) };
        var adopters = (@case.AdoptedBy ?? []).Select(adopter => adopter.Case == campaign ? change(adopter) : adopter);
        return @case with { AdoptedBy = [.. adopters] };
    }
}
