using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Search;

namespace Procedures.Api.Storage.Running;

/// <summary>
/// Most steps write only rows of their own case, and always in the same order.
/// Several such steps can be written table by table, with one insert for each table.
/// </summary>
internal static class OrdinarySteps
{
    /// <summary>In the order of <see cref="StepRows"/>.</summary>
    private static readonly Dictionary<Statement, int> Places = new[]
    {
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
        SearchQueue.Add,
        StepStatements.InsertIdempotency,
    }
        .Index()
        .ToDictionary(place => place.Item, place => place.Index);

    public static bool IsOrdinary(IReadOnlyList<Call> step)
    {
        var reached = 0;
        foreach (var call in step)
        {
            if (!Places.TryGetValue(call.Statement, out var place) || place < reached)
                return false;
            reached = place;
        }
        return step.Count > 0;
    }

    /// <summary>The calls of each step keep their order. The steps must be of different cases, or the commit fails on its first key.</summary>
    public static IEnumerable<Call> Merge(IEnumerable<IReadOnlyList<Call>> steps) =>
        steps.SelectMany(calls => calls).OrderBy(call => Places[call.Statement]);

    /// <summary>The steps of one sheet. Their campaign is counted once, and last, because other sheets wait for its counts.</summary>
    public static IEnumerable<Call> OfBlock(StepRows[] steps)
    {
        var inOrder = steps.SelectMany(step => step.Calls);
        Call[][] own = [.. steps.Select(step => step.Calls.Where(call => !SubCaseCalls.IsRecount(call)).ToArray())];
        return own.All(IsOrdinary) ? Merge(own).Concat(SubCaseCalls.RecountTogether(inOrder)) : inOrder;
    }
}
