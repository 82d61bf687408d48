using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Running;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>Describes how a changed rule value affects a case.</summary>
internal static class AffectedCaseViews
{
    public static AffectedCaseView Build(FoundCase found, Reassessed finding, ViewContext context)
    {
        var (state, definition) = (found.State, found.Definition);
        var step = definition.Nodes.GetValueOrDefault(finding.Of)?.Label
            ?? definition.Spans.FirstOrDefault(span => span.Id == finding.Of)?.Name;
        var (kind, description) = finding is ReassessedDeadline deadline
            ? Describe(deadline, context.Today)
            : Describe((ReassessedVote)finding);
        return new(
            $"{state.Id}",
            state.Number,
            state.Subject.Name,
            context.OrganisationWithParents(state.Organisation),
            IsFinished: state.Status is not (CaseStatus.Running or CaseStatus.Suspended),
            context.Say(step ?? definition.Name),
            kind,
            context.Say(description)
        );
    }

    private static (string Kind, Text Words) Describe(ReassessedDeadline deadline, DateOnly today)
    {
        var (former, due) = (deadline.FormerDue.Print(), deadline.Due.Print());
        var (vi, en) = ($"hạn {due} thay cho {former}", $"due {due} instead of {former}");
        return deadline.DoneOn switch
        {
            null when deadline.Due < today => (
                AffectedCaseView.Overdue,
                new($"Chưa xong và đã quá hạn: {vi}.", $"Not done, and overdue: {en}.")
            ),
            null => (AffectedCaseView.Moved, new($"Chưa xong: {vi}.", $"Not done yet: {en}.")),
            { } day when day > deadline.Due => (
                AffectedCaseView.Late,
                new($"Thành chậm: xong ngày {day.Print()}, {vi}.", $"Would have been late: done {day.Print()}, {en}.")
            ),
            { } day => (
                AffectedCaseView.InTime,
                new(
                    $"Thành đúng hạn: xong ngày {day.Print()}, {vi}.",
                    $"Would have been in time: done {day.Print()}, {en}."
                )
            ),
        };
    }

    private static (string Kind, Text Words) Describe(ReassessedVote vote)
    {
        var isEnough = vote.Counted >= vote.Needed;
        var verdict = (vote.IsQuorum, isEnough) switch
        {
            (false, false) => new Text("Thành không đủ phiếu", "Would not have passed"),
            (false, true) => new("Thành đủ phiếu", "Would have passed"),
            (true, false) => new("Thành không đủ số có mặt", "Would have had no quorum"),
            (true, true) => new("Thành đủ số có mặt", "Would have had a quorum"),
        };
        var counted = vote.IsQuorum ? new Text("có mặt", "present") : new("tán thành", "for");
        var description = new Text(
            $"{verdict.Vi}: ngày {vote.On.Print()} có {vote.Counted} {counted.Vi}, cần {vote.Needed} thay cho {vote.FormerNeeded}.",
            $"{verdict.En}: {vote.Counted} {counted.En} on {vote.On.Print()}, with {vote.Needed} needed instead of {vote.FormerNeeded}."
        );
        return (isEnough ? AffectedCaseView.Passed : AffectedCaseView.NotPassed, description);
    }
}
