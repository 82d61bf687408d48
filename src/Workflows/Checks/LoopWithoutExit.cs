using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>Finds a loop without an exit. A case that enters it repeats it for ever.</summary>
internal sealed class LoopWithoutExit() : ErrorCheck("loop-without-exit")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var nodesThatCanEnd = NoPathToAnEnd.NodesThatCanEnd(graph);
        return graph
            .Definition.Nodes.Values.Where(node =>
                graph.Reachable.Contains(node.Id)
                && !nodesThatCanEnd.Contains(node.Id)
                && graph.CanReach(node.Id, node.Id)
            )
            .Select(node =>
                Error(
                    node.Id,
                    "",
                    $"Bước “{node.Label}” nằm trong một vòng lặp không có lối ra.",
                    $"“{node.Label.En}” is in a loop with no exit."
                )
            );
    }
}
