using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>
/// Finds the main path of a workflow, numbers its steps and groups them into phases. The designer does the same (<c>outline/rows.ts</c>,
/// <c>phases/order.ts</c>). Both are tested against <c>tests/Examples/drawings/phases.txt</c>.
/// </summary>
/// <param name="mainPorts">the ports that the administrator chose, by step</param>
/// <param name="end">the step with the procedure's first result</param>
internal sealed class ReadingOrder(
    IReadOnlyDictionary<string, Node> nodes,
    ImmutableArray<Line> lines,
    IReadOnlyDictionary<string, string> mainPorts,
    string? end
)
{
    private const int AlphabetLength = 26;
    private static readonly Text SinglePhaseName = new("Các bước", "Steps");
    private static readonly Text FirstPhaseName = new("Mở đầu", "Initial steps");
    private static readonly Text OtherPhaseName = new("Trường hợp khác", "Other situations");

    private readonly ILookup<string, Line> linesFrom = lines.ToLookup(line => line.From);
    private readonly HashSet<string> visited = [];
    private readonly List<NumberedStep> steps = [];
    private int mainCount;
    private int sideCount;

    /// <param name="names">by the step at which each phase begins</param>
    public ImmutableArray<Phase> BuildPhases(string first, IReadOnlyDictionary<string, Text> names)
    {
        var targets = lines.Select(line => line.To).ToHashSet();
        foreach (var id in nodes.Keys.Order(StringComparer.Ordinal).OrderBy(targets.Contains).Prepend(first))
            Walk(id, branch: null);

        var phases = new List<(Text Name, List<NumberedStep> Steps)>();
        NumberedStep? previous = null;
        foreach (var step in steps)
        {
            if (step.IsMain)
            {
                if (PhaseStartingAt(step) is { } name)
                    phases.Add((name, []));
                previous = step;
            }
            phases[^1].Steps.Add(step);
        }
        return [.. phases.Select((phase, index) => new Phase(index + 1, phase.Name, [.. phase.Steps]))];

        Text? PhaseStartingAt(NumberedStep step)
        {
            if (names.TryGetValue(step.Id, out var customName))
                return customName;
            if (previous is null)
                return names.Count > 0 ? FirstPhaseName : SinglePhaseName;
            // no line leads here: either an interrupt leads here, or the step is not connected yet
            return previous.Next is null && phases[^1].Name != OtherPhaseName ? OtherPhaseName : null;
        }
    }

    private void Walk(string first, Line? branch)
    {
        var trunk = new List<Node>();
        for (
            var id = first;
            id is not null && nodes.TryGetValue(id, out var node) && visited.Add(id);
            id = NextOnPath(node)
        )
            trunk.Add(node);
        foreach (var (index, node) in trunk.Index().Where(indexed => indexed.Item is not StartNode))
        {
            steps.Add(new(node.Id, NextNumber(branch is null), trunk.ElementAtOrDefault(index + 1)?.Id, branch));
            foreach (var exit in Exits(node).OfType<Line>())
                Walk(exit.To, branch ?? exit);
        }
    }

    private string NextNumber(bool isMain)
    {
        if (isMain)
        {
            sideCount = 0;
            return $"{++mainCount}";
        }
        var (round, letter) = Math.DivRem(sideCount++, AlphabetLength);
        return $"{mainCount}{(char)('a' + letter)}{round:#}";
    }

    /// <summary>The line of each port; null where a port has none.</summary>
    private Line?[] Exits(Node node) =>
        [.. node.Ports.Select(port => linesFrom[node.Id].LastOrDefault(line => line.Port == port))];

    /// <summary>
    /// Returns the next step of the path: the one that the administrator chose, or else the one straight ahead. If only another exit leads
    /// to the procedure's first result, that exit is taken instead of the straight one.
    /// </summary>
    private string? NextOnPath(Node node)
    {
        var exits = Exits(node);
        var chosen = exits.OfType<Line>().FirstOrDefault(exit => exit.Port == mainPorts.GetValueOrDefault(node.Id));
        if (chosen is not null && !visited.Contains(chosen.To))
            return chosen.To;
        var targets = exits.OfType<Line>().Select(exit => exit.To).ToArray();
        var first = exits.FirstOrDefault()?.To;
        var straight = node switch
        {
            FlowFork => FirstCommonStep(targets),
            FlowDecision or FlowSwitch => FirstCommonStep(targets) ?? first,
            _ => first,
        };
        if (end is null || visited.Contains(end) || targets.All(id => id == straight))
            return straight;
        var candidates = targets.Prepend(straight).OfType<string>().Except(visited);
        return candidates.FirstOrDefault(id => ReachableFrom(id).Contains(end)) ?? straight;
    }

    /// <summary>Returns the first step that all branches reach.</summary>
    private string? FirstCommonStep(string[] starts) =>
        starts.Length < 2
            ? null
            : starts.Select(ReachableFrom).Aggregate((common, next) => [.. common.Intersect(next)]).FirstOrDefault();

    /// <summary>Returns the reachable steps, nearest first. The search does not pass steps that were already visited.</summary>
    private List<string> ReachableFrom(string start)
    {
        List<string> found = [start];
        HashSet<string> seen = [start, .. visited];
        for (var index = 0; index < found.Count; index++)
            found.AddRange(linesFrom[found[index]].Select(line => line.To).Where(seen.Add));
        return found;
    }
}
