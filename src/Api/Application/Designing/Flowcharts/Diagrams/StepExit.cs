using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>An outcome of a step, and where it leads.</summary>
/// <param name="Targets">A line has one target. A return may offer several.</param>
/// <param name="Line">null for a return</param>
internal sealed record StepExit(string Port, IReadOnlyList<string> Targets, Line? Line)
{
    /// <summary>Returns the exits that lead somewhere, in the order of the step's ports.</summary>
    public static IEnumerable<StepExit> List(Node node, Definition definition)
    {
        foreach (var port in node.Ports)
        {
            var lines = definition.Map.From(node.Id, port);
            foreach (var line in lines.Where(line => definition.Nodes.ContainsKey(line.To)))
                yield return new(port, [line.To], line);
            var returns = (node as HumanStep)?.Outcome(port)?.ReturnsTo ?? [];
            var targets = returns.Where(definition.Nodes.ContainsKey).ToArray();
            if (lines.IsEmpty && targets.Length > 0)
                yield return new(port, targets, Line: null);
        }
    }
}
