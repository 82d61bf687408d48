using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Publishing;

/// <summary>
/// Finds the new steps of a version that a running case has already passed. It looks only at the connections.
/// </summary>
public sealed class PassedSteps(Definition newVersion)
{
    private readonly ForwardOrder order = new(newVersion);

    /// <param name="oldVersion">the version on which the case runs</param>
    /// <param name="waitingNodes">the nodes of the new version at which it would wait</param>
    public IEnumerable<HumanStep> List(Definition oldVersion, IReadOnlyCollection<string> waitingNodes) =>
        newVersion
            .HumanSteps.Where(step => !oldVersion.Nodes.ContainsKey(step.Id))
            .Where(step => order.From(step.Id).Overlaps(waitingNodes))
            .Where(step => !waitingNodes.Any(node => order.From(node).Contains(step.Id)));
}
