using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds an approval that goes to whoever fills in the first form.</summary>
internal sealed class RequesterApproves() : WarningCheck("requester-approves")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        from step in graph.Steps
        where Grants(step) && FirstForms.GoesToRequester(graph.Definition, step)
        let request = graph.Definition.FirstHumanStep()!.Label
        select Warning(
            step.Id,
            "who",
            $"{DescribePlace(step).Vi}: người làm bước “{request.Vi}” sẽ tự duyệt đề nghị của mình. Đề nghị giao cho chức danh khác.",
            $"{DescribePlace(step).En}: whoever does “{request.En}” would approve their own request. Assign it to another post."
        );

    /// <summary>
    /// An approval step without a standard deciding outcome only gives an opinion or a summary. It grants nothing.
    /// </summary>
    private static bool Grants(HumanStep step) =>
        step is Approval
        && ApprovalKind.Kind.Outcomes.Any(usual => !usual.GoesBack && step.Outcome(usual.Id) is not null);
}
