namespace Procedures.Definitions;

/// <summary>Says which node of a workflow comes before which. A return, or a line back to an earlier node, does not count.</summary>
internal sealed class ForwardOrder
{
    private readonly Dictionary<string, HashSet<string>> following = [];

    public ForwardOrder(Definition definition)
    {
        var targets = definition.Lines.ToLookup(line => line.From, line => line.To);
        // a depth-first search without recursion, because a workflow may have thousands of steps in a row
        var path = new Stack<string>([definition.First]);
        var seen = new HashSet<string> { definition.First };
        while (path.TryPeek(out var node))
        {
            if (targets[node].FirstOrDefault(seen.Add) is { } next)
                path.Push(next);
            else
                following[path.Pop()] = [.. targets[node].Where(following.ContainsKey)];
        }
    }

    /// <summary>Returns the node and all that come after it.</summary>
    public HashSet<string> From(string node) =>
        Reach.Search([node], current => following.GetValueOrDefault(current, []));
}
