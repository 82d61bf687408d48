using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a loop without a human step. It would run for ever.</summary>
internal sealed class LoopWithoutPeople() : ErrorCheck("loop-without-people")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var automaticNodes = graph
            .Definition.Nodes.Values.Where(node => node is not HumanStep)
            .ToDictionary(node => node.Id);
        var next = graph
            .Definition.Lines.Where(line =>
                automaticNodes.ContainsKey(line.From) && automaticNodes.ContainsKey(line.To)
            )
            .ToLookup(line => line.From, line => line.To);
        return automaticNodes
            .Values.Where(node => IsOnLoop(node.Id, next))
            .Select(node =>
                Error(
                    node.Id,
                    "",
                    $"“{node.Label}” nằm trong một vòng lặp không có bước nào do người làm.",
                    $"“{node.Label.En}” is in a loop that contains only automatic steps."
                )
            );
    }

    private static bool IsOnLoop(string start, ILookup<string, string> next) =>
        Reach.Search(next[start], node => next[node]).Contains(start);
}
