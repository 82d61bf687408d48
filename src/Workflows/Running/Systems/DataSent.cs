using Procedures.Steps;

namespace Procedures.Running;

/// <summary>A step sends these values to another system. The host queues the message in the same transaction.</summary>
/// <param name="Number">unique in the case; for a message that awaits an answer, the id of its work item</param>
/// <param name="Values">an object with a property for each field</param>
public sealed record DataSent(
    int Number,
    string Step,
    string Connection,
    ImmutableArray<SentField> Fields,
    JsonElement Values
) : CaseEvent
{
    public bool AwaitsAnswer { get; init; }

    /// <summary>The last day for the answer, as it was when the message was sent.</summary>
    public DateOnly? Due { get; init; }

    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Last = null,
            LastId = Math.Max(@case.LastId, Number),
        };
}
