using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>A running campaign. A unit is judged by its cases that are behind a milestone, not by those that are not due yet.</summary>
/// <param name="talliesByUnit">the counts of each unit directly below</param>
internal sealed class CampaignIndicator(
    Overview top,
    CampaignListView campaign,
    IReadOnlyDictionary<OrganisationId, Tally> talliesByUnit
) : Indicator(top)
{
    public const string Id = "campaign";

    public override Text NameInSentence => new("đợt công tác", "the campaign");

    public override HeatColumnView Column =>
        new(
            Id,
            Context.Say("Đợt công tác", "Campaign"),
            Context.Say("Đợt", "Campaign"),
            Context.Say(campaign.ShortNames),
            Context.Say(
                $"Số hồ sơ đã xong. Kém khi dưới {Thresholds.PlanPoorPercent} % hồ sơ kịp mốc, cần để ý khi có hồ sơ chậm mốc.",
                $"Completed cases. Behind: fewer than {Thresholds.PlanPoorPercent}% meet their milestones. At "
                    + "risk: any case is behind schedule."
            ) + SmallGapExplanation
        );

    public override Judgement Judge(OrganisationId unit)
    {
        var (scope, _, late) = CountsOf(unit);
        var onTime = new FigureNumber(scope - late, scope);
        return Judgement.Determine(Thresholds.JudgeResult(onTime), onTime);
    }

    public override UnitFigure? FigureOf(OrganisationId unit)
    {
        var (scope, done, _) = CountsOf(unit);
        var address = (Top with { Unit = unit }).AddressOf(campaign, "/cases", "done");
        return scope == 0 ? null : new(Id, campaign.Names, new(done, scope), address);
    }

    public override IEnumerable<double?> MonthlyValuesOf(OrganisationId unit) => [];

    protected override long? CountInLowerUnit(UnitProblem problem, OrganisationId unit) => CountsOf(unit).Late;

    protected override UnitProblem Describe(OrganisationId unit, Signal signal)
    {
        var counts = CountsOf(unit);
        var name = Context.Say(campaign.Names);
        var late = FormatNumber(counts.Late);
        var done = $"{FormatNumber(counts.Done)}/{FormatNumber(counts.Scope)}";
        var duration = SituationWords.DurationSince(campaign.LaunchedOn.AddDays(1), Context.Today);
        return new(
            Id,
            signal,
            Context.Say(
                $"“{name}” có {late} hồ sơ chậm mốc",
                $"“{name}” has {Plural.Format(counts.Late, "case")} behind schedule"
            ),
            Context.Say($"sau {duration.Vi} mới xong {done}", $"{done} completed after {duration.En}"),
            Context.Say("Xem hồ sơ chậm", "View cases"),
            (Top with { Unit = unit }).AddressOf(campaign, "/cases", "late")
        );
    }

    private (int Scope, int Done, int Late) CountsOf(OrganisationId unit)
    {
        if (unit == Top.Unit)
            return (campaign.Scope, campaign.Done, campaign.Late);
        return talliesByUnit.TryGetValue(unit, out var tally) ? (tally.Scope, tally.Done, tally.Late) : default;
    }
}
