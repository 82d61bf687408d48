using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>The paths that open together at one place: the branches of a fork, or several lines from one port.</summary>
internal sealed class ParallelPaths
{
    private readonly Definition definition;
    private readonly Line[] branches;

    /// <summary>The nodes of each branch, without the join at which it stops.</summary>
    private readonly HashSet<string>[] nodesOfBranches;

    /// <summary>The nodes that are in more than one branch.</summary>
    private readonly HashSet<string> sharedNodes;

    private ParallelPaths(Definition definition, string fork, Line[] branches)
    {
        this.definition = definition;
        this.branches = branches;
        Fork = fork;
        nodesOfBranches = [.. branches.Select(line => Search(line.To, definition.Map.Onward))];
        sharedNodes = NodesInSeveral(nodesOfBranches);
    }

    public string Fork { get; }

    /// <summary>The nodes at which branches first come together without a join, and where that changes what happens.</summary>
    public IEnumerable<string> Meetings
    {
        get
        {
            var separate = nodesOfBranches.SelectMany(nodes => nodes).Except(sharedNodes);
            var entered = separate.SelectMany(definition.Map.Onward).Concat(branches.Select(line => line.To));
            var onUsualPaths = NodesInSeveral(branches.Select(line => Search(line.To, UsualNext)));
            // two refusals may lead to the same end, but the first of two approvals must not finish the case
            return entered
                .Distinct()
                .Where(sharedNodes.Contains)
                .Where(node => !EndsAtOnce(node) || (onUsualPaths.Contains(node) && FinishesCase(node)));
        }
    }

    /// <summary>
    /// True if the order in which the branches work cannot matter. They share no work, and one join waits for them all.
    /// A branch affects the others only by closing them all: it finishes the case, or returns to a step before the fork.
    /// </summary>
    public bool AreIndependent
    {
        get
        {
            var inside = nodesOfBranches.SelectMany(nodes => nodes).ToHashSet();
            var targets = inside.SelectMany(definition.Map.Onward).Concat(branches.Select(line => line.To));
            if (targets.Except(inside).ToArray() is not [var exit])
                return false;
            if (definition[exit] is not FlowJoin { Mode: not JoinMode.WaitAny })
                return false;
            return sharedNodes.All(ClosesCase)
                && inside.All(node => definition.Forks.LeadsWithin(Fork, node, exit) || ClosesCase(node))
                && nodesOfBranches.All(ReturnsOnlyWithinOrBefore);
        }
    }

    public static IEnumerable<ParallelPaths> List(Definition definition)
    {
        foreach (var node in definition.Nodes.Values.Where(node => definition.Forks.OpensScope(node.Id)))
        {
            var linesByPort = node
                .Ports.Where(port => port != HumanStep.Overdue)
                .Select(port => definition.Map.From(node.Id, port).ToArray());
            var opensAllPorts = node is FlowFork or FlowSwitch { MatchAny: true };
            var groups = opensAllPorts
                ?
                [
                    [.. linesByPort.SelectMany(lines => lines)],
                ]
                : linesByPort;
            foreach (var lines in groups.Where(lines => lines.Length > 1))
                yield return new(definition, node.Id, lines);
        }
    }

    private static HashSet<string> NodesInSeveral(IEnumerable<HashSet<string>> sets)
    {
        var counts = sets.SelectMany(nodes => nodes).CountBy(node => node);
        return [.. counts.Where(count => count.Value > 1).Select(count => count.Key)];
    }

    private HashSet<string> Search(string first, Func<string, IEnumerable<string>> next) =>
        IsBorder(first) ? [] : Reach.Search([first], node => next(node).Where(target => !IsBorder(target)));

    private bool IsBorder(string node) =>
        node == Fork || (definition[node] is FlowJoin && definition.Forks.Gathers(Fork, node));

    /// <summary>A step usually ends with its first outcome. Any answer of a condition is usual.</summary>
    private IEnumerable<string> UsualNext(string node) =>
        definition[node] is HumanStep { Outcomes: [var first, ..] }
            ? definition.Map.From(node, first.Id).Select(line => line.To)
            : definition.Map.Onward(node);

    private IEnumerable<Node> NodesFrom(string first) =>
        Reach.Search([first], definition.Map.Onward).Select(id => definition[id]);

    private bool EndsAtOnce(string first) => NodesFrom(first).All(node => node is not ({ Holds: true } or FlowJoin));

    private bool FinishesCase(string first) => NodesFrom(first).Any(node => node is FinishNode);

    private bool ClosesCase(string first) => EndsAtOnce(first) && !NodesFrom(first).Any(node => node is EndNode);

    private bool ReturnsOnlyWithinOrBefore(HashSet<string> branch)
    {
        var targets =
            from step in branch.Select(id => definition[id]).OfType<HumanStep>()
            from target in step.Outcomes.SelectMany(outcome => outcome.ReturnsTo).Append(step.Reroute ?? step.Id)
            where definition.Nodes.ContainsKey(target)
            select target;
        return targets.All(target => branch.Contains(target) || definition.Forks.IsBefore(target, Fork, null));
    }
}
