using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>
/// Most steps write only rows of their own case, and always in the same order.
/// Several such steps can be written table by table, with one insert for each table.
/// </summary>
internal static class OrdinarySteps
{
    /// <summary>In the order of <see cref="StepRows"/>.</summary>
    public static readonly StatementOrder Order = new([
        StepStatements.InsertEvent,
        StepStatements.UpdateState,
        StepStatements.UpdateCase,
        StepStatements.PutWorkItem,
        StepStatements.PutAssignee,
        StepStatements.DropDrafts,
        StepStatements.EndDeadline,
        StepStatements.PutDeadline,
        StepStatements.QueueMail,
        StepStatements.PutMeeting,
        StepStatements.CloseSubject,
        StepStatements.QueueForSearch,
        StepStatements.QueueForReports,
        StepStatements.InsertIdempotency,
    ]);

    /// <summary>
    /// Merges the calls of the steps of one sheet. Their campaign is counted once, and last, because other sheets wait
    /// for its counts.
    /// </summary>
    public static IEnumerable<Call> MergeCalls(StepRows[] steps)
    {
        var inOrder = steps.SelectMany(step => step.Calls);
        Call[][] callsByStep =
        [
            .. steps.Select(step => step.Calls.Where(call => !SubCaseCalls.IsRecount(call)).ToArray()),
        ];
        return callsByStep.All(Order.CanMerge)
            ? Order.Merge(callsByStep).Concat(SubCaseCalls.RecountTogether(inOrder))
            : inOrder;
    }
}
