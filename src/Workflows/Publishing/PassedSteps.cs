using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Publishing;

/// <summary>
/// Finds the new steps of a version that a running case has already passed. It looks only at the connections.
/// </summary>
public sealed class PassedSteps(Definition next)
{
    private readonly ForwardOrder order = new(next);

    /// <param name="from">the version on which the case runs</param>
    /// <param name="places">the nodes of the new version at which it would wait</param>
    public IEnumerable<HumanStep> List(Definition from, IReadOnlyCollection<string> places) =>
        next
            .HumanSteps.Where(step => !from.Nodes.ContainsKey(step.Id))
            .Where(step => order.From(step.Id).Overlaps(places))
            .Where(step => !places.Any(place => order.From(place).Contains(step.Id)));
}
