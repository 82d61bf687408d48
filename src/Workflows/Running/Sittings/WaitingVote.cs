using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>An open vote as a sitting sees it.</summary>
/// <param name="Seat">the body that votes; null: the rules cannot say</param>
/// <param name="FitsBlock">"no objection" is enough to record it</param>
public sealed record WaitingVote(Seat? Seat, bool FitsBlock) : OfferResult
{
    /// <summary>Whether a committee, and not a cell, may vote at a step.</summary>
    public static bool IsCommitteeVote(Node step) => step is HumanStep { Voters.IsCell: false };

    /// <summary>
    /// A sitting's own form has no room for the names of a poll, so a poll joins only as a restricted item. A cell's meeting takes only
    /// ordinary votes for or against.
    /// </summary>
    public static bool MayJoin(CaseState @case, HumanStep step) =>
        IsCommitteeVote(step)
            ? step.FitsSittingForm || IsRestricted(@case, step)
            : step is Vote && !IsRestricted(@case, step);

    /// <summary>Whether the vote or its outcome is restricted.</summary>
    public static bool IsRestricted(CaseState @case, HumanStep step) =>
        @case.Circle is not null || HasSecretResult(@case, step);

    internal static bool HasSecretResult(CaseState @case, HumanStep step) =>
        @case.Class.IsNeedToKnow()
        || step.Class.IsNeedToKnow()
        || step.Outcomes.Any(outcome => outcome.Class.IsNeedToKnow());

    /// <summary>Whether a committee may use this open voting method: a show of hands, or a written vote.</summary>
    public static bool MayBeOpen(CaseState @case, HumanStep step, string form) =>
        IsCommitteeVote(step) && step.PermitsForm(form) && !IsRestricted(@case, step);

    /// <summary>The body that was competent when the work opened; null where the competence table does not name the body.</summary>
    public static Seat? SeatWhenOpened(WorkItem item, HumanStep step) =>
        (step.CompetentAs, item.Bodies) switch
        {
            (Places.Proposer, { Proposer: { } proposer, ProposerBody: { } body }) => new(proposer, body),
            (Places.Decider, { } bodies) => new(bodies.Decider, bodies.DeciderBody),
            _ => null,
        };

    /// <summary>Returns the task as a waiting vote, or the facts that must be loaded first.</summary>
    public static OfferResult Preview(CaseState @case, Definition definition, Facts facts, int workItem, Instant now)
    {
        var votes = new Run(@case, definition, facts, Actor.Clock, now).SittingVotes;
        return Compute(
            () => votes.AsWaitingVote(@case.WorkItems[workItem]),
            onRuleFault: _ => new WaitingVote(null, false)
        );
    }
}
