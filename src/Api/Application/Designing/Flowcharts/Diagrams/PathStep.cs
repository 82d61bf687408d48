using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>A step at its place in a <see cref="PathTree"/>.</summary>
internal sealed class PathStep
{
    public required Node Node { get; init; }
    public required string Number { get; init; }

    /// <summary>The index of its phase.</summary>
    public required int Phase { get; init; }

    /// <summary>The step of the main path under which it is folded away. A step of the main path has none.</summary>
    public required string? Owner { get; init; }

    /// <summary>
    /// The step is on a side path that starts at an alternative outcome of a step. The paths of a branch or a fork are
    /// not exceptions.
    /// </summary>
    public required bool IsException { get; init; }

    public required string? FirstPort { get; init; }

    /// <summary>The exit to the next step of its path.</summary>
    public required StepExit? Straight { get; init; }
    public required IReadOnlyList<SidePath> Branches { get; init; }

    /// <summary>The exits to steps that are drawn elsewhere.</summary>
    public required IReadOnlyList<StepExit> Jumps { get; init; }

    public string Id => Node.Id;
    public bool IsEnd => Node is EndNode or FinishNode;
    public bool IsControl => IsEnd || Node is StartNode or FlowDecision or FlowSwitch or FlowFork or FlowJoin;

    /// <summary>Every case takes all branches of a fork, so they are never folded.</summary>
    public bool CanFold => Owner is null && Node is not FlowFork;

    /// <summary>Returns the steps of a path and of all paths that branch off from it.</summary>
    public static IEnumerable<PathStep> AllOn(IEnumerable<PathStep> path) =>
        path.SelectMany(step => step.Branches.SelectMany(branch => AllOn(branch.Steps)).Prepend(step));
}

internal sealed record SidePath(StepExit Exit, PathStep[] Steps);
