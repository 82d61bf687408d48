using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Publishing;

/// <summary>Finds the new steps of a version that lie behind a running case. The case skips them if it moves to that version.</summary>
public sealed class PassedSteps
{
    private readonly Definition next;
    private readonly ILookup<string, string> targets;

    /// <summary>The nodes that follow each node. A line that leads back to an earlier node does not count.</summary>
    private readonly Dictionary<string, HashSet<string>> following = [];

    public PassedSteps(Definition next)
    {
        this.next = next;
        targets = next.Lines.ToLookup(line => line.From, line => line.To);
        Follow(next.First, []);
    }

    /// <param name="from">the version on which the case runs</param>
    /// <param name="places">the nodes of the new version at which it would wait</param>
    public IEnumerable<HumanStep> Of(Definition from, IReadOnlyCollection<string> places) =>
        next
            .Nodes.Values.OfType<HumanStep>()
            .Where(step => !from.Nodes.ContainsKey(step.Id))
            .Where(step => places.Any(place => Leads(step.Id, place)))
            .Where(step => !places.Any(place => place == step.Id || Leads(place, step.Id)));

    private bool Leads(string from, string to) => following.GetValueOrDefault(from)?.Contains(to) == true;

    private HashSet<string> Follow(string node, HashSet<string> way)
    {
        if (following.TryGetValue(node, out var known))
            return known;
        way.Add(node);
        var found = new HashSet<string>();
        foreach (var target in targets[node].Where(target => !way.Contains(target)))
            found.UnionWith(Follow(target, way).Append(target));
        way.Remove(node);
        return following[node] = found;
    }
}
