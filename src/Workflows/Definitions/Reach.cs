using System.Collections.Frozen;

namespace Procedures.Definitions;

/// <summary>
/// Finds which nodes can be reached from a node. The result is computed on first use and stored as one bit per node, so a workflow with
/// thousands of steps stays cheap.
/// </summary>
internal sealed class Reach
{
    private readonly FrozenDictionary<string, int> indexes;
    private readonly int[][] next;
    private readonly ulong[]?[] cache;

    public Reach(string[] nodes, ILookup<string, string> edges)
    {
        indexes = nodes.Distinct().Index().ToFrozenDictionary(pair => pair.Item, pair => pair.Index);
        next = new int[indexes.Count][];
        foreach (var (node, at) in indexes)
            next[at] = [.. edges[node].Where(indexes.ContainsKey).Select(to => indexes[to]).Distinct()];
        cache = new ulong[indexes.Count][];
    }

    /// <summary>Returns the start nodes and all nodes that can be reached from them.</summary>
    public static HashSet<string> Search(IEnumerable<string> starts, Func<string, IEnumerable<string>> successors)
    {
        var seen = new HashSet<string>();
        var open = new Stack<string>(starts);
        while (open.TryPop(out var node))
            if (seen.Add(node))
                foreach (var successor in successors(node))
                    open.Push(successor);
        return seen;
    }

    /// <summary>Checks whether a path with at least one edge leads from one node to the other.</summary>
    public bool Leads(string from, string to) =>
        indexes.TryGetValue(from, out var start)
        && indexes.TryGetValue(to, out var end)
        && (GetReachableBits(start)[end >> 6] >> (end & 63) & 1) != 0;

    // Two threads may compute this at the same time. Both get the same result.
    private ulong[] GetReachableBits(int start)
    {
        if (Volatile.Read(ref cache[start]) is { } known)
            return known;
        var seen = new ulong[(indexes.Count + 63) / 64];
        var open = new Stack<int>(next[start]);
        while (open.TryPop(out var at))
        {
            if ((seen[at >> 6] >> (at & 63) & 1) != 0)
                continue;
            seen[at >> 6] |= 1UL << (at & 63);
            foreach (var to in next[at])
                open.Push(to);
        }
        Volatile.Write(ref cache[start], seen);
        return seen;
    }
}
