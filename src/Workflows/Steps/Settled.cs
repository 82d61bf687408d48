using Procedures.Running;

namespace Procedures.Steps;

/// <summary>The result of a step, or of one of its parts.</summary>
/// <param name="Outcome">id of the outcome; null while <see cref="Next"/> names a part that follows</param>
/// <param name="Words">the result with its arithmetic, for the history, the case page and papers</param>
public sealed record Settled(string? Outcome, Text? Words = null)
{
    /// <summary>The part that is due now; null: the step is done.</summary>
    public string? Next { get; init; }

    /// <summary>The computed values, named by <see cref="HumanStep.Paths"/>. Conditions and papers read them as "step.path".</summary>
    public JsonElement? Record { get; init; }

    /// <summary>The record of a Vote, which uses it instead of <see cref="Record"/>. No other kind sets it.</summary>
    public VoteRecord? Vote { get; init; }

    /// <summary>
    /// False when the event could not take place (too few came). Then the workflow's checks and the dossier's papers are not required.
    /// </summary>
    public bool TookPlace { get; init; } = true;

    /// <summary>The outcome's papers are not made, such as the invitation to a meeting that is over.</summary>
    public bool PrintsNothing { get; init; }

    /// <summary>Additional events, such as an issued paper or a sent invitation.</summary>
    public ImmutableArray<CaseEvent> Brings { get; init; } = [];

    /// <summary>A part is finished, another one follows.</summary>
    public static Settled ContinueWithPart(string part, Text? words = null) => new(null, words) { Next = part };

    /// <summary>A record as it is stored.</summary>
    public static JsonElement SerializeRecord<T>(T record) =>
        JsonSerializer.SerializeToElement(record, CaseJson.Options);
}
