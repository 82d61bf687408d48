using System.Text.Json;
using Procedures.Campaigns;
using Procedures.Definitions;

namespace Procedures.Running;

internal sealed partial class Run
{
    /// <summary>Only days that stand in the campaign's plan can be moved: those of a sub-case are its own.</summary>
    internal Decision MoveMilestone(MoveMilestone move)
    {
        RefuseUnless(
            State.WorkItems.Values.Any(item =>
                item.Step == move.Step && item.Assignees.Any(one => one.Person == by.Person)
            ),
            Refusal.NotAllowed
        );
        RequireReason(move.Reason);
        var campaign = definition[move.Step].Campaign;
        var milestone = campaign?.Milestones.FirstOrDefault(one => one.Id == move.Milestone);
        if (
            campaign is null
            || milestone is null
            || facts.Launched(State.Id, move.Step) is not { } launch
            || launch.PathOf(milestone.Due) is not { } path
            || Value.From(launch.Given[path]).Day is not { } from
        )
            return Decision.Refuse(
                Refusal.At(
                    "milestone",
                    "invalid",
                    new("Đề nghị chọn một mốc của đợt.", "Choose a milestone of the campaign.")
                )
            );
        if (from == move.To)
            return Accept(Nothing);
        var moved = launch with { Given = launch.Given.SetItem(path, JsonSerializer.SerializeToElement(move.To)) };
        if (Launch.Disorder([.. Launch.Days(campaign, facts, new GivenValues(Values(), moved.Given))]) is { } wrong)
            return Decision.Refuse(Refusal.At("to", wrong.Code, wrong.Sentence));
        Emit(new MilestoneMoved(move.Step, milestone.Id, milestone.Label, from, move.To, move.Reason, moved));
        return Accept(Nothing);
    }
}
