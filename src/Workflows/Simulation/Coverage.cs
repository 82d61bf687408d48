using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>
/// Counts how often cases reached each node and left by each port ("cell-vote:reached"). Unvisited nodes and ports have no entry.
/// </summary>
public sealed record Coverage(
    ImmutableSortedDictionary<string, int> Nodes,
    ImmutableSortedDictionary<string, int> Ports
)
{
    public static readonly Coverage None = new(
        ImmutableSortedDictionary<string, int>.Empty,
        ImmutableSortedDictionary<string, int>.Empty
    );

    /// <summary>Where one case went.</summary>
    public static Coverage Compute(Definition definition, IEnumerable<CaseEvent> events)
    {
        var nodes = new SortedDictionary<string, int>(StringComparer.Ordinal);
        var ports = new SortedDictionary<string, int>(StringComparer.Ordinal);
        // Each token that arrives at a node counts once. A join places its tokens again at the same node, which does not count.
        var places = new Dictionary<int, string>();
        foreach (var @event in events)
            switch (@event)
            {
                case TokenPlaced { Token: var token }
                    when places.GetValueOrDefault(token.Id) != token.Node || token.Via == token.Node:
                    places[token.Id] = token.Node;
                    Count(nodes, token.Node);
                    if (token.Via is { } via && Port(definition, via, token) is { } port)
                        Count(ports, $"{via}:{port}");
                    break;
                case WorkItemCompleted { Next: null } done:
                    Count(ports, $"{done.Step}:{done.Outcome}");
                    break;
                case RouteTaken route:
                    Count(ports, $"{route.Node}:{route.Port}");
                    break;
            }
        return new(
            nodes.ToImmutableSortedDictionary(StringComparer.Ordinal),
            ports.ToImmutableSortedDictionary(StringComparer.Ordinal)
        );
    }

    public Coverage With(Coverage other) => new(Sum(Nodes, other.Nodes), Sum(Ports, other.Ports));

    /// <summary>
    /// Returns the port by which a token left a node that has no outcomes. For steps and conditions, the port comes from their events.
    /// </summary>
    private static string? Port(Definition definition, string via, Token token) =>
        definition.Nodes.GetValueOrDefault(via) switch
        {
            HumanStep
                when token.Host is not null
                    && definition.Map.From(via, HumanStep.Overdue).Any(line => line.To == token.Node) =>
                HumanStep.Overdue,
            null or HumanStep or FlowDecision or FlowSwitch => null,
            var node => node.Ports.FirstOrDefault(port =>
                definition.Map.From(via, port).Any(line => line.To == token.Node)
            ),
        };

    private static void Count(SortedDictionary<string, int> counts, string key) =>
        counts[key] = counts.GetValueOrDefault(key) + 1;

    private static ImmutableSortedDictionary<string, int> Sum(
        ImmutableSortedDictionary<string, int> first,
        ImmutableSortedDictionary<string, int> other
    ) =>
        first.SetItems(
            other.Select(pair => KeyValuePair.Create(pair.Key, pair.Value + first.GetValueOrDefault(pair.Key)))
        );
}
