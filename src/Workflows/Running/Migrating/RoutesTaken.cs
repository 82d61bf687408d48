namespace Procedures.Running;

/// <summary>Where a case has been, and how it left each node the last time. What was undone does not count.</summary>
internal sealed class RoutesTaken
{
    private readonly Dictionary<string, ImmutableArray<string>> routes = [];
    private readonly HashSet<string> exitedNodes = [];

    public RoutesTaken(IEnumerable<CaseEntry> history)
    {
        foreach (var @event in WithoutUndone(history).SelectMany(entry => entry.Events))
        {
            if (@event is TokenPlaced { Token: var token })
            {
                routes[token.Node] = [];
                if (token.Via is not null)
                    exitedNodes.Add(token.Via);
            }
            else if (@event is RouteTaken taken)
            {
                routes[taken.Node] = [.. routes.GetValueOrDefault(taken.Node, []), taken.Port];
            }
        }
    }

    /// <summary>Returns the route as <see cref="Steps.Node.ChooseRoute"/> gave it; null if the case has never come to the node.</summary>
    public ImmutableArray<string>? LastRouteAt(string node) => routes.TryGetValue(node, out var route) ? route : null;

    public bool HasLeft(string node) => exitedNodes.Contains(node);

    private static List<CaseEntry> WithoutUndone(IEnumerable<CaseEntry> history)
    {
        var kept = new List<CaseEntry>();
        foreach (var entry in history)
        {
            foreach (var restored in entry.Events.Select(RestoredBy).OfType<CaseState>())
                kept.RemoveAll(earlier => earlier.Number > restored.Version);
            kept.Add(entry);
        }
        return kept;
    }

    private static CaseState? RestoredBy(CaseEvent @event) =>
        @event switch
        {
            TakenBack takenBack => takenBack.Before,
            CaseRewound rewound => rewound.Before,
            CaseReopened reopened => reopened.Before,
            MigrationUndone undone => undone.Before,
            _ => null,
        };
}
