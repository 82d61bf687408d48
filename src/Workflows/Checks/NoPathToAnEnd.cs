using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a step from which the case can never end. A loop without an exit has its own check.</summary>
internal sealed class NoPathToAnEnd() : ErrorCheck("no-way-to-an-end")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var nodesThatCanEnd = NodesThatCanEnd(graph);
        return graph
            .Definition.Nodes.Values.Where(node =>
                graph.Reachable.Contains(node.Id)
                && !nodesThatCanEnd.Contains(node.Id)
                && !graph.CanReach(node.Id, node.Id)
            )
            .Select(node =>
                Error(
                    node.Id,
                    "",
                    $"Từ bước “{node.Label}” không có đường nào tới chỗ kết thúc.",
                    $"No path leads from the step “{node.Label.En}” to an end."
                )
            );
    }

    /// <summary>The nodes from which an end can be reached, including the ends themselves.</summary>
    internal static HashSet<string> NodesThatCanEnd(WorkflowGraph graph)
    {
        var nodes = graph.Definition.Nodes;
        var predecessors = nodes
            .Keys.SelectMany(node => graph.Next(node).Select(to => (From: node, To: to)))
            .ToLookup(edge => edge.To, edge => edge.From);
        return Reach.Search(nodes.Values.Where(IsEnd).Select(node => node.Id), node => predecessors[node]);
    }

    /// <summary>Checks whether the node is an end. A side path also ends at a step that extends its host's deadline.</summary>
    private static bool IsEnd(Node node) =>
        node is EndNode or FinishNode
        || node is HumanStep step && step.Outcomes.Any(outcome => outcome.ExtendsHost is not null);
}
