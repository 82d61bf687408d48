using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a join that needs a token on every line although a branch before it can go elsewhere. The case would wait for ever.</summary>
internal sealed class JoinOfDyingBranch() : ErrorCheck("join-of-dying-branch")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var lines = graph.Definition.Lines.Where(line => line.Port != HumanStep.Overdue).ToLookup(line => line.To);
        foreach (
            var join in graph.Definition.Nodes.Values.OfType<FlowJoin>().Where(join => join.Mode == JoinMode.WaitAll)
        )
        foreach (var line in lines[join.Id])
            if (FindExit(graph, line, lines) is { } exitNode)
                yield return Error(
                    join.Id,
                    "mode",
                    $"Chỗ gộp “{join.Label}” chờ mọi nhánh, nhưng nhánh qua “{exitNode.Label}” có thể đi nơi khác. Đề nghị chọn cách chờ “Mọi nhánh còn chạy”.",
                    $"The join “{join.Label.En}” waits for all branches, but the branch through "
                        + $"“{exitNode.Label.En}” may never reach it. Set its mode to “All active branches”."
                );
    }

    /// <summary>Searches back from the line to the fork. Returns the first node from which a token can miss the line.</summary>
    private static Node? FindExit(WorkflowGraph graph, Line line, ILookup<string, Line> lines)
    {
        var nodes = graph.Definition.Nodes;
        var seen = new HashSet<string>();
        var open = new Stack<string>([line.From]);
        while (open.TryPop(out var id))
        {
            if (!nodes.TryGetValue(id, out var node) || node is FlowFork || !seen.Add(id))
                continue;
            var exits = node
                .Ports.Where(port => port != HumanStep.Overdue)
                .SelectMany(port => graph.Definition.Map.From(id, port))
                .Concat(
                    node is HumanStep step
                        ? step.Outcomes.SelectMany(outcome =>
                            outcome.ReturnsTo.Select(to => new Line(id, outcome.Id, to))
                        )
                        : []
                );
            if (exits.Any(exit => exit != line && exit.To != line.From && !graph.CanReach(exit.To, line.From)))
                return node;
            foreach (var before in lines[id])
                open.Push(before.From);
        }
        return null;
    }
}
