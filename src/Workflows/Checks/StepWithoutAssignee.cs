using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>A step that nobody handles, or a procedure that nobody may start.</summary>
internal sealed class StepWithoutAssignee() : ErrorCheck("step-without-who")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var step in graph.Steps.Where(step => step.Who.IsEmpty && !step.IsUnattended))
            yield return Error(
                step.Id,
                "who",
                $"Bước “{step.Label}” chưa có người xử lý.",
                $"The step “{step.Label.En}” has no assignee."
            );
        if (graph.Definition.Start is { Who.IsEmpty: true, OpensByItself: false })
            yield return Error(
                null,
                "start.who",
                "Chưa chọn ai được mở hồ sơ.",
                "Nobody has permission to open a case."
            );
    }
}
