using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>Finds a step that no case can reach.</summary>
internal sealed class UnreachableStep() : ErrorCheck("unreachable-step")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        graph
            .Definition.Nodes.Values.Where(node => !graph.Reachable.Contains(node.Id))
            .Select(node =>
                Error(
                    node.Id,
                    "",
                    $"Không có đường nào dẫn tới bước “{node.Label}”.",
                    $"No path leads to the step “{node.Label.En}”."
                )
            );
}
