using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Explores every path of a case with the engine's tokens, up to a limit. Finds joins that wait for each other or for a branch that cannot
/// arrive, connected steps that never open, and steps that open twice at once. Reports when it reaches the limit.
/// </summary>
internal sealed class Soundness() : ErrorCheck("soundness")
{
    /// <summary>The limit on explored states. A workflow of two hundred steps has a few hundred states.</summary>
    internal const int MaxStates = 20_000;

    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        if (!graph.Definition.Nodes.ContainsKey(graph.Definition.First))
            yield break;
        // every step after a missing join could open twice, so that error is enough
        if (graph.Parallels.Any(paths => paths.Meetings.Any()))
            yield break;
        var walk = Walk(graph);
        var reportedJoins = new JoinOfDyingBranch().Find(graph).Select(problem => problem.Node).ToHashSet();
        foreach (var join in walk.Starved.Where(join => !reportedJoins.Contains(join)))
            yield return Error(
                join,
                "mode",
                $"Chỗ gộp “{Label(join).Vi}” có thể chờ mãi một nhánh không còn tới được.",
                $"The join “{Label(join).En}” could wait forever for a branch that can no longer reach it."
            );
        foreach (var join in walk.Stuck)
            yield return Error(
                join,
                "",
                $"Chỗ gộp “{Label(join).Vi}” có thể chờ mãi, vì các chỗ gộp chờ lẫn nhau.",
                $"The join “{Label(join).En}” could wait forever, because joins are waiting for each other."
            );
        foreach (var step in walk.Twice)
            yield return Error(
                step,
                "",
                $"Bước “{Label(step).Vi}” có thể mở hai lần cùng một lúc. Đề nghị gộp các nhánh trước bước này.",
                $"The step “{Label(step).En}” could run twice at the same time. Join the branches before it."
            );
        if (!walk.IsComplete)
        {
            yield return Warning(
                null,
                "",
                $"Quy trình có quá nhiều cách đi: đã thử {MaxStates:#,0} trạng thái đầu, phần còn lại chưa thử.",
                $"The workflow has too many possible paths. Only the first {Numbers.Format(MaxStates).En} states "
                    + "were checked."
            );
            yield break;
        }
        // The nodes after a step that opens twice were not explored.
        if (walk.Twice.Count > 0)
            yield break;
        foreach (
            var node in graph.Definition.Nodes.Keys.Where(node =>
                graph.Reachable.Contains(node) && !walk.Visited.Contains(node)
            )
        )
            yield return Error(
                node,
                "",
                $"Có đường vẽ tới bước “{Label(node).Vi}”, nhưng không hồ sơ nào đi tới được.",
                $"“{Label(node).En}” is connected, but no case can reach it."
            );

        Text Label(string node) => graph.Definition[node].Label;
    }

    /// <param name="Starved">joins that wait for a branch which cannot arrive</param>
    /// <param name="Stuck">joins that wait for each other</param>
    /// <param name="Twice">steps that can be open twice at once</param>
    internal sealed record WalkResult(
        IReadOnlySet<string> Visited,
        SortedSet<string> Starved,
        SortedSet<string> Stuck,
        SortedSet<string> Twice,
        bool IsComplete
    );

    internal static WalkResult Walk(WorkflowGraph graph)
    {
        var definition = graph.Definition;
        var space = new TokenSpace(definition) { IndependentForks = graph.IndependentForks };
        var starved = new SortedSet<string>(StringComparer.Ordinal);
        var stuck = new SortedSet<string>(StringComparer.Ordinal);
        var openTwice = new SortedSet<string>(StringComparer.Ordinal);
        var statesLeft = MaxStates;
        foreach (
            var (node, host) in graph.EntryNodes.Select(node => (node, (string?)null)).Concat(SidePaths(definition))
        )
        {
            var seen = new HashSet<string>();
            var open = new Queue<TokenSpace.State>(space.Begin(node, host));
            while (open.TryDequeue(out var state))
            {
                if (state.Starved is { } join)
                    starved.Add(join);
                if (!seen.Add(state.Key))
                    continue;
                if (--statesLeft < 0)
                    return new(space.Visited, starved, stuck, openTwice, false);
                var activeIndexes = space.ActiveIndexes(state);
                if (activeIndexes.Length == 0 && state is { Starved: null, IsParked: false })
                    stuck.UnionWith(state.Tokens.Select(token => token.Node));
                var doubled = state
                    .Tokens.Where(token => definition[token.Node] is { Holds: true })
                    .GroupBy(token => token.Node)
                    .Where(group => group.Count() > 1)
                    .Select(group => group.Key)
                    .ToArray();
                openTwice.UnionWith(doubled);
                // Stop here: every later step would also open twice, and the tokens would multiply with every round.
                if (doubled.Length > 0)
                    continue;
                foreach (var next in space.Next(state, activeIndexes, host))
                    open.Enqueue(next);
            }
        }
        return new(space.Visited, starved, stuck, openTwice, !space.IsExhausted);
    }

    /// <summary>Returns the side paths that start when a deadline passes. Each runs in parallel with its step.</summary>
    private static IEnumerable<(string Node, string? Host)> SidePaths(Definition definition) =>
        definition.Lines.Where(line => line.Port == HumanStep.Overdue).Select(line => (line.To, (string?)line.From));
}
