using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>Says that a step was done on paper, and that an officer only enters it.</summary>
/// <param name="Step">the step that the officer's form was made for</param>
/// <param name="DoneBy">who did the step; null: the form does not say</param>
public sealed record PaperOrigin(string Step, PersonId? DoneBy)
{
    /// <summary>The steps of which this person is notified now. Each person gets one notice, with their last step.</summary>
    public ImmutableArray<string> Reported { get; init; } = [];
}

/// <summary>The person who did a step on paper, with the post in which they did it.</summary>
public sealed record PaperAuthor(PersonId Person, string Name, string Role);

/// <summary>Somebody who is recorded as having done steps on paper says that the record is wrong.</summary>
public sealed record ObjectToPaperEntry(string? Reason) : CaseCommand;
