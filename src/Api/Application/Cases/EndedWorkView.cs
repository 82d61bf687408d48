using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>Other people's open work that an action would close unfinished.</summary>
public sealed record EndedWorkView(string Step, IReadOnlyList<AssigneeView> Assignees)
{
    /// <param name="found">the case as the viewer sees it, so hidden work is not listed</param>
    /// <param name="completedTask">the task that is completed; null when the act is one on the whole case</param>
    internal static IReadOnlyList<EndedWorkView> List(
        Decision decision,
        FoundCase found,
        ViewContext context,
        int? completedTask = null
    )
    {
        if (decision is not Accepted accepted)
            return [];
        return
        [
            .. accepted
                .Events.OfType<WorkItemClosed>()
                .Where(closed => closed.WorkItem != completedTask)
                .Select(closed => found.State.WorkItems.GetValueOrDefault(closed.WorkItem))
                .OfType<WorkItem>()
                .Where(item => item.Assignees.All(assignee => assignee.Person != context.Viewer.Person))
                // the wait for answers is nobody's task, and its page names the units that are missing
                .Where(item => found.Definition.Nodes.GetValueOrDefault(item.Step)?.Campaign?.CollectsAnswers != true)
                .Select(item => new EndedWorkView(
                    CaseLabels.Step(item.Step, found.Definition, context).Name,
                    [.. item.Assignees.Select(context.Assignee)]
                )),
        ];
    }
}
