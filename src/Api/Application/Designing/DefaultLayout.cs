using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing;

/// <summary>
/// Gives positions to steps that have none, such as those of a generated file, and keeps the cards of Elsa Studio
/// apart. The real layout runs in the designer.
/// </summary>
public static class DefaultLayout
{
    private const double SidePathOffset = 480;
    private const double RowHeight = 240;

    /// <summary>The size that studio.css gives to every card.</summary>
    private const double CardWidth = 260,
        CardHeight = 72;
    private const double Gap = 56;

    /// <summary>
    /// If no step has a position, puts the steps one below the other in reading order, with lettered steps to the
    /// right.
    /// </summary>
    internal static void Apply(JsonObject workflow)
    {
        if (StepsOf(workflow).All(step => SpotOf(step) is null))
            PlaceMissing(workflow);
    }

    /// <summary>
    /// Places the steps that have no position, and moves each card that covers another to the next free place on its
    /// right.
    /// </summary>
    public static void Spread(JsonObject workflow)
    {
        var taken = new List<Spot>();
        var overlapping = new List<(JsonObject Step, Spot Spot)>();
        var placedFirst = StepsOf(workflow).OrderBy(step => SpotOf(step) is null).ToArray();
        PlaceMissing(workflow);
        foreach (var step in placedFirst)
        {
            var spot = SpotOf(step) ?? default;
            if (IsFree(spot, taken))
                taken.Add(spot);
            else
                overlapping.Add((step, spot));
        }
        foreach (var (step, spot) in overlapping)
        {
            var free = spot;
            while (!IsFree(free, taken))
                free = free with { X = free.X + CardWidth + Gap };
            taken.Add(free);
            Move(step, free);
        }
    }

    /// <summary>Whether both workflows have the same steps at the same positions.</summary>
    internal static bool AreSame(JsonObject first, JsonObject second) =>
        PositionsOf(first).SetEquals(PositionsOf(second));

    private static HashSet<(string?, Spot?)> PositionsOf(JsonObject workflow) =>
        [.. StepsOf(workflow).Select(step => (IncomingDefinition.Text(step["id"]), SpotOf(step)))];

    private static bool IsFree(Spot spot, List<Spot> taken) =>
        !taken.Exists(other => Math.Abs(other.X - spot.X) < CardWidth && Math.Abs(other.Y - spot.Y) < CardHeight);

    private static void PlaceMissing(JsonObject workflow)
    {
        var missing = StepsOf(workflow).Where(step => SpotOf(step) is null).ToArray();
        if (missing.Length == 0)
            return;
        var spots = Arrange(WorkflowDocument.Parse(ElsaFormat.Compact(workflow)).ToDefinition());
        foreach (var step in missing)
            if (IncomingDefinition.Text(step["id"]) is { } id && spots.TryGetValue(id, out var spot))
                Move(step, spot);
    }

    private static IEnumerable<JsonObject> StepsOf(JsonObject workflow) =>
        IncomingDefinition.Activities((JsonObject)workflow["root"]!);

    private static Spot? SpotOf(JsonObject step) =>
        ((step["metadata"] as JsonObject)?["designer"] as JsonObject)?["position"] is JsonObject position
            ? Spot.FromJson(position)
            : null;

    private static void Move(JsonObject step, Spot spot)
    {
        if (step["metadata"] is not JsonObject metadata)
            step["metadata"] = metadata = [];
        if (metadata["designer"] is not JsonObject designer)
            metadata["designer"] = designer = [];
        designer["position"] = new JsonObject { ["x"] = spot.X, ["y"] = spot.Y };
    }

    /// <summary>Returns a position for each node. Cards do not overlap, and the first is at the origin.</summary>
    public static IReadOnlyDictionary<string, Spot> Arrange(Definition definition)
    {
        var starts = definition.Nodes.Values.OfType<StartNode>().Select(start => (start.Id, IsMain: true));
        var steps = definition.Layout.Phases.SelectMany(phase => phase.Steps).Select(step => (step.Id, step.IsMain));
        return starts
            .Concat(steps)
            .Index()
            .ToDictionary(
                row => row.Item.Id,
                row => new Spot(row.Item.IsMain ? 0 : SidePathOffset, row.Index * RowHeight)
            );
    }
}
