using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>The shortest path to a node, with the outcomes and the answers of conditions that a case needs on the way.</summary>
internal sealed class Approach
{
    private readonly Dictionary<string, string> ports = [];
    private readonly List<(Condition Condition, bool Answer)> needed = [];

    public Approach(Definition definition, string target)
    {
        if (definition[target].OnlyWhen is { } condition)
            needed.Add((condition, true));
        var arrivals = FirstArrivals(definition);
        for (var at = target; arrivals.GetValueOrDefault(at) is { } line; at = line.From)
        {
            ports[line.From] = line.Port;
            needed.AddRange(ConditionsOf(definition, line));
        }
    }

    public IEnumerable<Condition> Conditions => needed.Select(need => need.Condition);

    /// <summary>The port by which the path leaves a node; null if the node is not on the path.</summary>
    public string? PortAt(string node) => ports.GetValueOrDefault(node);

    /// <summary>How many comparisons still have the wrong answer.</summary>
    public int DistanceIn(IValues values) => needed.Sum(need => Distance(need.Condition, need.Answer, values));

    private static int Distance(Condition condition, bool answer, IValues values)
    {
        return condition switch
        {
            Not not => Distance(not.Condition, !answer, values),
            All all => answer ? DistancesOf(all.Conditions).Sum() : Nearest(all.Conditions),
            Any any => answer ? Nearest(any.Conditions) : DistancesOf(any.Conditions).Sum(),
            _ => condition.Holds(values) == answer ? 0 : 1,
        };

        IEnumerable<int> DistancesOf(ImmutableArray<Condition> parts) =>
            parts.Select(part => Distance(part, answer, values));

        int Nearest(ImmutableArray<Condition> parts) => DistancesOf(parts).DefaultIfEmpty(1).Min();
    }

    /// <summary>The line by which a search from the start first comes to each node.</summary>
    private static Dictionary<string, Line?> FirstArrivals(Definition definition)
    {
        var arrivals = new Dictionary<string, Line?> { [definition.First] = null };
        var open = new Queue<string>([definition.First]);
        while (open.TryDequeue(out var node))
            foreach (var line in definition[node].Ports.SelectMany(port => definition.Map.From(node, port)))
                if (arrivals.TryAdd(line.To, line))
                    open.Enqueue(line.To);
        return arrivals;
    }

    private static IEnumerable<(Condition, bool)> ConditionsOf(Definition definition, Line line)
    {
        var node = definition[line.From];
        if (node.OnlyWhen is { } onlyWhen && line.Port != definition.PortWhenSkipped(node))
            yield return (onlyWhen, true);
        if (node is FlowDecision decision)
            yield return (decision.Condition, line.Port == "True");
        if (node is HumanStep step && step.Outcome(line.Port)?.When is { } offered)
            yield return (offered, true);
        // a switch takes its first match
        foreach (var branch in (node as FlowSwitch)?.Cases ?? [])
        {
            yield return (branch.Condition, branch.Port == line.Port);
            if (branch.Port == line.Port)
                break;
        }
    }
}
