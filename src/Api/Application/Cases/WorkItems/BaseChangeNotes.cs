using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Says on the page of a vote that its voters have changed since it opened.</summary>
internal sealed class BaseChangeNotes(IReadOnlyList<RecordedBaseChange> changes, ViewContext context)
{
    /// <summary>An open task at which a body votes.</summary>
    internal sealed record OpenVote(Seat Body, Instant OpenedAt)
    {
        /// <summary>Null if nobody votes at the task.</summary>
        public static OpenVote? Find(CaseState @case, WorkItem item, Definition definition, Offer offer)
        {
            if (offer.Vote is { } vote)
                return new(new(vote.Organisation, vote.Body), item.OpenedAt);
            var step = definition.Step(item.Step);
            if (GuardedVotes.IsVoteOfCell(step))
                return new(new(@case.Organisation, Bodies.CellMeeting), item.OpenedAt);
            return WaitingVote.IsCommitteeVote(step) && WaitingVote.SeatWhenOpened(item, step) is { } body
                ? new(body, item.OpenedAt)
                : null;
        }
    }

    public static async Task<BaseChangeNotes> LoadAsync(
        MemberStore members,
        IEnumerable<OpenVote?> tasks,
        ViewContext context
    )
    {
        OpenVote[] votes = [.. tasks.OfType<OpenVote>()];
        if (votes.Length == 0)
            return new([], context);
        var organisations = votes.Select(vote => vote.Body.Organisation);
        return new(await members.BaseChangesAsync(organisations, votes.Min(vote => vote.OpenedAt)), context);
    }

    /// <summary>Null if the voters are still the same.</summary>
    public string? NoteFor(OpenVote? vote)
    {
        if (vote is null)
            return null;
        var days =
            from recorded in changes
            let change = recorded.Change
            where change.Organisation == vote.Body.Organisation && change.Body == vote.Body.Body
            where change.From <= context.Today && (recorded.At >= vote.OpenedAt || change.From > vote.OpenedAt.Day)
            select (DateOnly?)(change.From > recorded.At.Day ? change.From : recorded.At.Day);
        if (days.Max() is not { } day)
            return null;
        return context.Say(
            $"Danh sách người biểu quyết đã đổi ngày {day.Print()}, sau khi việc này mở. Đề nghị xem lại ai được tính.",
            $"The list of voters changed on {day.Print()}, after this vote opened. Check who is counted."
        );
    }
}
