using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Api.Application.Cases;

/// <summary>Shows the motions of a meeting among the votes of its case.</summary>
internal static class MotionVotes
{
    /// <summary>Leaves out a meeting without a quorum, and a motion for which nobody entered a count.</summary>
    public static IEnumerable<VoteResultView> List(
        WorkItemCompleted done,
        Definition definition,
        bool isLapsed,
        ViewContext context
    )
    {
        if (definition.Nodes.GetValueOrDefault(done.Step) is not Meeting meeting)
            yield break;
        if (done is not { Outcome: Meeting.Held, Record: { } record })
            yield break;
        foreach (var motion in meeting.MotionsIn(done.Data).Where(motion => motion.HasCount(done.Data)))
        {
            if (CountOf(record, motion) is not { } count)
                continue;
            yield return new(
                done.Step,
                CaseLabels.Step(done.Step, definition, context).Name,
                done.On,
                count.IsAdopted ? context.Say("Đạt", "Adopted") : context.Say("Không đạt", "Rejected"),
                context.Say(count.Result(motion.Label)),
                count.Base,
                Value.GetValue(record, "needed").Whole ?? 0,
                count.Needed,
                count.For,
                isLapsed
            );
        }
    }

    private static MotionCount? CountOf(JsonElement record, Motion motion)
    {
        if (Value.GetValue(record, $"motions.{motion.Id}") is not ObjectValue { Json: var votes })
            return null;
        var inFavour = Number(MeetingFields.For);
        var against = Number(MeetingFields.Against);
        var abstaining = Number(MeetingFields.NoOpinion);
        // an older record has only the base of the quorum
        var voteBase = Value.GetValue(votes, "base").Whole ?? Value.GetValue(record, "summoned").Whole ?? 0;
        return new(inFavour, against, abstaining, voteBase, Voters: inFavour + against + abstaining, Number("needed"));

        int Number(string name) => Value.GetValue(votes, name).Whole ?? 0;
    }
}
