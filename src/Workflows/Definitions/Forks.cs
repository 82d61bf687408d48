using System.Collections.Concurrent;
using System.Collections.Frozen;
using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>
/// Answers questions about a node that opens a scope (a fork, a switch with several matches, a port with several lines): which join gathers
/// its branches, which join ends it, and what lies between. The engine and the soundness check both use this class. See
/// docs/reference/engine.md#tokens.
/// </summary>
public sealed class Forks
{
    private readonly FrozenDictionary<string, Node> nodes;
    private readonly LineMap map;
    private readonly string[] joins;
    private readonly ConcurrentDictionary<(string Question, string Fork, string From, string To), bool> answers = [];

    internal Forks(FrozenDictionary<string, Node> nodes, LineMap map)
    {
        this.nodes = nodes;
        this.map = map;
        joins = [.. nodes.Values.OfType<FlowJoin>().Select(join => join.Id)];
    }

    /// <summary>A join gathers a fork when at least two of the fork's branches lead to it. Otherwise the join only merges lines.</summary>
    internal bool Gathers(string fork, string join) =>
        Cached("gathers", fork, "", join, () => map.Onward(fork).Count(branch => LeadsWithin(fork, branch, join)) > 1);

    /// <summary>A gathering join ends the scope, unless a branch that bypasses it meets the others at a later join.</summary>
    internal bool EndsScope(string fork, string join) =>
        Cached("ends", fork, "", join, () =>
            Gathers(fork, join)
            && !map.Onward(fork)
                .Where(branch => !LeadsWithin(fork, branch, join))
                .Any(bypass =>
                    joins.Any(later =>
                        later != join && LeadsWithin(fork, bypass, later) && LeadsWithin(fork, join, later)
                    )
                )
        );

    /// <summary>
    /// Whether a token of the scope can reach the join, by lines and returns, without leaving the scope.
    /// </summary>
    internal bool CanReachJoin(string fork, string from, string join) =>
        Cached("comes", fork, from, join, () => Reaches(from, join, map.OnwardOrBack, node => IsBorder(fork, node)));

    /// <summary>Whether the node is in a branch of the fork.</summary>
    internal bool IsInside(string fork, string node) =>
        Cached("inside", fork, "", node, () =>
            map.Onward(fork)
                .Any(branch => branch == node || Reaches(branch, node, map.Onward, at => IsBorder(fork, at)))
        );

    /// <summary>
    /// Checks whether the target comes before the fork and is not in one of its branches. The path must stay inside the enclosing fork, if
    /// any.
    /// </summary>
    internal bool IsBefore(string target, string fork, string? enclosingFork) =>
        target == fork
        || (
            !IsInside(fork, target)
            && (
                enclosingFork is null
                    ? map.Leads(target, fork)
                    : Cached("before", enclosingFork, target, fork, () =>
                        Reaches(target, fork, map.Onward, node => IsBorder(enclosingFork, node))
                    )
            )
        );

    /// <summary>The nodes of one branch, up to where the fork ends.</summary>
    internal HashSet<string> NodesOfBranch(string fork, string branch) =>
        IsBorder(fork, branch) ? [] : Reach.Search([branch], node => map.Onward(node).Where(to => !IsBorder(fork, to)));

    /// <summary>Whether more than one token may leave the node.</summary>
    internal bool OpensScope(string node) =>
        nodes[node] is FlowFork or FlowSwitch { MatchAny: true }
        || nodes[node].Ports.Any(port => port != HumanStep.Overdue && map.From(node, port).Length > 1);

    private bool IsBorder(string fork, string node) =>
        node == fork || (nodes[node] is FlowJoin && EndsScope(fork, node));

    /// <summary>Whether lines lead from one node to the other without passing the fork.</summary>
    internal bool LeadsWithin(string fork, string from, string to) =>
        from == to || Cached("leads", fork, from, to, () => Reaches(from, to, map.Onward, node => node == fork));

    private bool Cached(string question, string fork, string from, string to, Func<bool> compute)
    {
        var key = (question, fork, from, to);
        return answers.TryGetValue(key, out var known) ? known : answers[key] = compute();
    }

    /// <summary>Searches for the target along the lines. The search may enter a border node, but does not continue from it.</summary>
    private static bool Reaches(
        string from,
        string target,
        Func<string, IEnumerable<string>> onward,
        Func<string, bool> isBorder
    )
    {
        if (isBorder(from))
            return false;
        var seen = new HashSet<string>();
        var open = new Stack<string>(onward(from));
        while (open.TryPop(out var node))
        {
            if (!seen.Add(node))
                continue;
            if (node == target)
                return true;
            if (isBorder(node))
                continue;
            foreach (var to in onward(node))
                open.Push(to);
        }
        return false;
    }
}
