namespace Procedures.Running;

/// <summary>A milestone of a running campaign has another day.</summary>
/// <param name="Launch">the launch data that the campaign uses from now on</param>
public sealed record MilestoneMoved(
    string Step,
    string Milestone,
    Text Label,
    DateOnly From,
    DateOnly To,
    string Reason,
    CampaignLaunched Launch
) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}
