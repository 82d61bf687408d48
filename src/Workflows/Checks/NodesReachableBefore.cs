using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds the nodes that a case can reach before something is done. It follows lines, returns, side paths and interrupts.</summary>
internal static class NodesReachableBefore
{
    /// <summary>The limit on explored states. Anything beyond it is not reported.</summary>
    private const int MaxStates = 5_000;

    /// <param name="isDone">true for the steps and outcomes that count as done</param>
    public static IReadOnlySet<string> Compute(WorkflowGraph graph, Func<string, string, bool> isDone)
    {
        var definition = graph.Definition;
        if (!definition.Nodes.ContainsKey(definition.First))
            return new HashSet<string>();
        var space = new TokenSpace(definition, isDone) { IndependentForks = graph.IndependentForks };
        var statesLeft = MaxStates;
        Explore(definition.First, null);
        // a side path or an interrupt is followed only if the case can reach its starting point while the thing is not done
        var entryPoints = definition
            .Lines.Where(line => line.Port == HumanStep.Overdue)
            .Select(line =>
                (line.To, Host: (string?)line.From, IsReached: (Func<bool>)(() => space.Visited.Contains(line.From)))
            )
            .Concat(
                definition
                    .Interrupts.Where(interrupt => interrupt.GoTo is { } to && definition.Nodes.ContainsKey(to))
                    .Select(interrupt =>
                        (
                            To: interrupt.GoTo!,
                            Host: (string?)null,
                            IsReached: (Func<bool>)(() => CanBeRaised(interrupt))
                        )
                    )
            )
            .ToList();
        while (entryPoints.FirstOrDefault(entry => entry.IsReached()) is { To: not null } next)
        {
            entryPoints.Remove(next);
            Explore(next.To, next.Host);
        }
        return space.Visited;

        bool CanBeRaised(Interrupt interrupt) =>
            (interrupt.At.IsEmpty || interrupt.At.Any(space.Visited.Contains))
            && (interrupt.After is not { } after || space.Visited.Contains(after) && CanEndWithoutDoing(after));
        bool CanEndWithoutDoing(string step) =>
            definition[step] is not HumanStep human || human.Outcomes.Any(outcome => !isDone(step, outcome.Id));

        void Explore(string node, string? host)
        {
            var seen = new HashSet<string>();
            var open = new Queue<TokenSpace.State>(space.Begin(node, host));
            while (open.TryDequeue(out var state) && statesLeft > 0)
            {
                if (!seen.Add(state.Key) || state.Tokens.GroupBy(token => token.Node).Any(same => same.Count() > 1))
                    continue;
                statesLeft--;
                foreach (var next in space.Next(state, space.ActiveIndexes(state), host))
                    open.Enqueue(next);
            }
        }
    }
}
