using System.Collections.Frozen;
using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>
/// Reads the metadata of the steps. Metadata that an editor wrote in an unexpected format is ignored.
/// </summary>
internal static class LayoutReader
{
    /// <param name="nodes">in the order of the file</param>
    public static Layout Read(
        Source file,
        IReadOnlyDictionary<string, Node> nodes,
        ImmutableArray<Line> lines,
        Dictionary<Line, ImmutableArray<Spot>> bends,
        string first
    )
    {
        var spots = new Dictionary<string, Spot>();
        var portNames = new Dictionary<(string, string), Text>();
        var phases = new Dictionary<string, Text>();
        var mainPorts = new Dictionary<string, string>();
        foreach (var activity in file["root"]["activities"].Items)
        {
            if (StringOf(activity["id"]) is not { Length: > 0 } id)
                continue;
            var metadata = activity["metadata"];
            if (Spot.Read(metadata["designer"]["position"]) is { } spot)
                spots.TryAdd(id, spot);
            if (StringOf(metadata["phase"]["vi"])?.Trim() is { Length: > 0 } phase)
                phases.TryAdd(id, new(phase, StringOf(metadata["phase"]["en"])));
            if (StringOf(metadata["mainWay"]) is { } mainPort)
                mainPorts.TryAdd(id, mainPort);
            if (metadata["ports"] is { IsObject: true } names)
                foreach (var port in names.Json.EnumerateObject())
                    if (StringOf(names[port.Name]["vi"]) is not null)
                        portNames.TryAdd((id, port.Name), names[port.Name].Label(port.Name));
        }
        var firstResult = file["outcomes"].Items.Select(StringOf).FirstOrDefault();
        var end = nodes.Values.OfType<FinishNode>().MaxBy(finish => finish.Result == firstResult)?.Id;
        return new Layout(spots.ToFrozenDictionary(), bends.ToFrozenDictionary(), portNames.ToFrozenDictionary())
        {
            HasPhases = phases.Count > 0,
            LazyPhases = new(() => new ReadingOrder(nodes, lines, mainPorts, end).BuildPhases(first, phases)),
        };
    }

    private static string? StringOf(Source source) =>
        source.Json.ValueKind == JsonValueKind.String ? source.Json.GetString() : null;
}
