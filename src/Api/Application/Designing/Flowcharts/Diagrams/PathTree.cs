using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>
/// A procedure as a tree of paths, in which each step occurs once. It follows the numbers of the steps.
/// A restricted step has a number but no node, and the path passes over it.
/// </summary>
internal sealed class PathTree
{
    private readonly Definition definition;
    private readonly Dictionary<string, (NumberedStep Step, int Phase)> numbered = [];
    private readonly ILookup<string, StepExit> exits;
    private readonly HashSet<string> visited = [];

    /// <summary>The exits by which a path is first reached, with the steps of that path.</summary>
    private readonly Dictionary<StepExit, List<string>> openedPaths = [];

    public PathTree(Definition definition)
    {
        this.definition = definition;
        exits = definition
            .Nodes.Values.SelectMany(node => StepExit.List(node, definition), (node, exit) => (node.Id, Exit: exit))
            .ToLookup(pair => pair.Id, pair => pair.Exit);
        foreach (var (index, phase) in definition.Layout.Phases.Index())
        {
            foreach (var step in phase.Steps)
                numbered[step.Id] = (step, index);
        }

        string[] inOrder = [definition.First, .. numbered.Keys, .. definition.Nodes.Keys];
        var trunks = inOrder.Select(Walk).Where(trunk => trunk.Count > 0).ToArray();
        Roots = [.. trunks.Select(trunk => PathOf(trunk, owner: null, isException: false))];
        Steps = Roots.SelectMany(PathStep.AllOn).ToDictionary(step => step.Id);
    }

    /// <summary>The main path, and then the paths that no line leads to.</summary>
    public IReadOnlyList<PathStep[]> Roots { get; }
    public IReadOnlyDictionary<string, PathStep> Steps { get; }

    private List<string> Walk(string first)
    {
        var trunk = new List<string>();
        for (var id = first; id is not null && visited.Add(id); id = NextInNumbering(id))
        {
            if (definition.Nodes.ContainsKey(id))
                trunk.Add(id);
        }
        foreach (var exit in trunk.SelectMany(id => exits[id]))
        {
            if (exit.Line is { } line && !visited.Contains(line.To))
                openedPaths[exit] = Walk(line.To);
        }
        return trunk;
    }

    /// <summary>
    /// Returns the next step in the numbering. The start has no number, and leads to the first numbered step.
    /// </summary>
    private string? NextInNumbering(string id) =>
        numbered.TryGetValue(id, out var place) ? place.Step.Next : numbered.Keys.FirstOrDefault();

    /// <summary>
    /// The numbering jumps from a split to its join. This inserts one branch between them, so that the path is
    /// connected.
    /// </summary>
    private List<string> WithoutGaps(List<string> trunk)
    {
        var chain = new List<string>();
        foreach (var (index, id) in trunk.Index())
        {
            chain.Add(id);
            var next = trunk.ElementAtOrDefault(index + 1);
            var splits = definition[id] is FlowFork or FlowDecision or FlowSwitch;
            if (!splits || next is null || LineBetween(id, next) is not null)
                continue;
            var arms = exits[id].Where(openedPaths.ContainsKey).Select(exit => WithoutGaps(openedPaths[exit])).ToList();
            var arriving = arms.Find(arm => LineBetween(arm[^1], next) is not null);
            chain.AddRange(arriving ?? arms.FirstOrDefault() ?? []);
        }
        return chain;
    }

    private StepExit? LineBetween(string from, string? to) =>
        exits[from].FirstOrDefault(exit => exit.Line is { } line && line.To == to);

    private PathStep[] PathOf(List<string> trunk, string? owner, bool isException)
    {
        var chain = WithoutGaps(trunk);
        return [.. chain.Select((id, index) => StepOf(id, chain.ElementAtOrDefault(index + 1), owner, isException))];
    }

    private PathStep StepOf(string id, string? next, string? owner, bool isException)
    {
        var straight = LineBetween(id, next);
        var others = exits[id].Where(exit => exit != straight).ToArray();
        var opening = others.Where(openedPaths.ContainsKey).ToArray();
        var branchOwner = definition[id] is FlowFork ? owner : owner ?? id;
        var opensExceptions = isException || definition[id] is not (FlowFork or FlowDecision or FlowSwitch);
        var hasNumber = numbered.TryGetValue(id, out var place);
        return new()
        {
            Node = definition[id],
            Number = hasNumber ? place.Step.Number : "",
            Phase = place.Phase,
            Owner = owner,
            IsException = isException,
            FirstPort = exits[id].FirstOrDefault()?.Port,
            Straight = straight,
            Branches =
            [
                .. opening.Select(exit => new SidePath(exit, PathOf(openedPaths[exit], branchOwner, opensExceptions))),
            ],
            Jumps = [.. others.Except(opening)],
        };
    }
}
