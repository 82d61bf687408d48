using System.Collections.Frozen;

namespace Procedures.Definitions;

/// <summary>
/// The diagram of a workflow: the positions of nodes, the bends of lines, and the names of the ports of forks and switches. The layout has
/// no effect on how a case runs.
/// </summary>
/// <param name="Spots">A spot is on the upper edge of a card. The middle of a card of the usual width is 130 units to its right.</param>
/// <param name="PortNames">By node and port; a port without a name of its own shows its id.</param>
public sealed record Layout(
    FrozenDictionary<string, Spot> Spots,
    FrozenDictionary<Line, ImmutableArray<Spot>> Bends,
    FrozenDictionary<(string Node, string Port), Text> PortNames
)
{
    /// <summary>Whether the administrator has named any phase.</summary>
    public bool HasPhases { get; internal init; }

    /// <summary>All steps of the whole workflow except the start, numbered. In a workflow for outsiders, some of them have no node.</summary>
    public ImmutableArray<Phase> Phases => LazyPhases.Value;

    internal Lazy<ImmutableArray<Phase>> LazyPhases { get; init; } = new(() => []);
}

/// <summary>A position on the diagram. Y grows downwards.</summary>
public readonly record struct Spot(double X, double Y)
{
    /// <summary>
    /// Returns null for anything that is not a point, so that invalid editor metadata never makes a workflow
    /// unreadable.
    /// </summary>
    internal static Spot? Read(Source source) =>
        Coordinate(source["x"].Json) is { } x && Coordinate(source["y"].Json) is { } y ? new Spot(x, y) : null;

    /// <summary>Reads the position of a step. Returns null for anything that is not a point.</summary>
    public static Spot? FromJson(JsonObject position) =>
        Read(new Source(JsonElement.Parse(position.ToJsonString()), "$", Problems: []));

    private static double? Coordinate(JsonElement json) =>
        json.ValueKind == JsonValueKind.Number && json.TryGetDouble(out var number) && Math.Abs(number) < 1e6
            ? number
            : null;
}
