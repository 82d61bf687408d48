using Procedures.Definitions;

namespace Procedures.Simulation;

public enum FindingKind
{
    /// <summary>The engine accepted everything that was entered, and the workflow leaves the case no way to continue.</summary>
    DeadEnd,

    /// <summary>The case stopped, but other values, another subject or a change in the register might let it continue.</summary>
    Stop,
    NoticeToNobody,
    GapInPaper,
}

/// <summary>Something that went wrong in a rehearsal.</summary>
/// <param name="Node">the step at which it happened</param>
/// <param name="Steps">the steps of a scenario that shows it</param>
public sealed record RehearsalFinding(FindingKind Kind, string Node, Text Sentence, ImmutableList<ScenarioStep> Steps)
{
    /// <summary>For a dead end: the values that cause it.</summary>
    internal ImmutableArray<Reference> Causes { get; init; } = [];
}

/// <summary>A rehearsed case just after a step that has papers.</summary>
public sealed record PaperMoment(string Node, ScenarioRun Run, ImmutableList<ScenarioStep> Steps);
