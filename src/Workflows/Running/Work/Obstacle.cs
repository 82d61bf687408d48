namespace Procedures.Running;

/// <summary>Why the first outcome of a step would be refused today, whatever is typed.</summary>
/// <param name="First">the open cases that have to go on first</param>
public sealed record Obstacle(Text Sentence, ImmutableArray<CaseId> First);
