using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Shows who counts in a vote that is due, and how many votes it needs.</summary>
internal static class VoteViews
{
    public static VoteView Build(OfferedVote vote, ViewContext context)
    {
        var voters = vote.Base.Counted.OrderBy(voter => NameOrder.GetKey(voter.Name), StringComparer.Ordinal);
        var votersLabel = vote.Committee
            ? context.Say("tổng số ủy viên", "all members of the body")
            : context.Say("đảng viên chính thức", "full members");
        var threshold = vote.Threshold.Threshold.Threshold;
        var quorum = vote.Quorum.Threshold.Threshold;
        var basis = context.Say(vote.Threshold.ViWithSource, vote.Threshold.EnWithSource);
        var size = vote.Base.Size;
        var noVotersMessage =
            size == 0
                ? context.Say(
                    "Chưa có ai được tính để biểu quyết vào ngày này.",
                    "There are no eligible voters on this date."
                )
                : null;
        return new VoteView(
            Base: size,
            Counted:
            [
                .. voters.Select(voter => new CountedView(
                    voter.Member.Value,
                    voter.Name,
                    voter.Reason?.In(context.Language)
                )),
            ],
            Excluded:
            [
                .. vote.Base.Excluded.Select(voter => new ExcludedView(
                    voter.Member.Value,
                    voter.Name,
                    context.Say(ExclusionReasons.Vi(voter.Reason), ExclusionReasons.En(voter.Reason))
                )),
            ],
            Quorum: vote.QuorumNeeded,
            Needed: vote.Needed,
            Threshold: $"{context.Say(threshold.Vi, threshold.En)} {votersLabel}",
            Basis: basis,
            Body: $"{context.Organisations.Bodies.LabelOf(vote.Body).In(context.Language)}, {context.OrganisationName(vote.Organisation)}",
            Words: noVotersMessage
                ?? context.Say(
                    $"Cần {OutOf.Vi(vote.Needed, size)} phiếu ({threshold.Vi} {votersLabel} – {Source(vote.Threshold, context)})",
                    $"Needs {vote.Needed} of {size} votes ({threshold.En} of {votersLabel} – {Source(vote.Threshold, context)})"
                ),
            Committee: vote.Committee,
            QuorumWords: noVotersMessage
                ?? context.Say(
                    $"Cần có mặt ít nhất {OutOf.Vi(vote.QuorumNeeded, size)} ({quorum.Vi}{AssumedSuffix(vote.Quorum, context)})",
                    $"At least {vote.QuorumNeeded} of {size} must be present ({quorum.En}{AssumedSuffix(vote.Quorum, context)})"
                )
        )
        {
            Rule = vote.Threshold.Recorded,
        };
    }

    private static string Source(RuleValue rule, ViewContext context) =>
        rule.Basis?.ToString() ?? context.Say("giả định, chờ xác nhận", "assumed, to be confirmed");

    private static string AssumedSuffix(RuleValue rule, ViewContext context) =>
        rule.State == Confidence.Assumed ? context.Say("; giả định", "; assumed") : "";
}
