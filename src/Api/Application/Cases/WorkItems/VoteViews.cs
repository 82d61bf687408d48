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
        var names = vote.Base.Counted.OrderBy(voter => NameOrder.GetKey(voter.Name), StringComparer.Ordinal);
        var who = vote.Committee
            ? context.Say("tổng số ủy viên", "all members of the body")
            : context.Say("đảng viên chính thức", "full members");
        var threshold = vote.Threshold.Threshold.Threshold;
        var quorum = vote.Quorum.Threshold.Threshold;
        var basis = context.Say(vote.Threshold.ViWithSource, vote.Threshold.EnWithSource);
        var size = vote.Base.Size;
        var nobodyCounts =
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
                .. names.Select(voter => new CountedView(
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
            Threshold: $"{context.Say(threshold.Vi, threshold.En)} {who}",
            Basis: basis,
            Body: $"{context.Organisations.Bodies.LabelOf(vote.Body).In(context.Language)}, {context.OrganisationName(vote.Organisation)}",
            Words: nobodyCounts
                ?? context.Say(
                    $"Cần {OutOf.Vi(vote.Needed, size)} phiếu ({threshold.Vi} {who} – {Source(vote.Threshold, context)})",
                    $"Needs {vote.Needed} of {size} votes ({threshold.En} of {who} – {Source(vote.Threshold, context)})"
                ),
            Committee: vote.Committee,
            QuorumWords: nobodyCounts
                ?? context.Say(
                    $"Cần có mặt ít nhất {OutOf.Vi(vote.QuorumNeeded, size)} ({quorum.Vi}{Assumed(vote.Quorum, context)})",
                    $"At least {vote.QuorumNeeded} of {size} must be present ({quorum.En}{Assumed(vote.Quorum, context)})"
                )
        )
        {
            Rule = vote.Threshold.Recorded,
        };
    }

    private static string Source(RuleValue rule, ViewContext context) =>
        rule.Basis?.ToString() ?? context.Say("giả định, chờ xác nhận", "assumed, to be confirmed");

    private static string Assumed(RuleValue rule, ViewContext context) =>
        rule.State == Confidence.Assumed ? context.Say("; giả định", "; assumed") : "";
}
