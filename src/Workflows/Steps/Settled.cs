using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>What a step, or one of its parts, came to.</summary>
/// <param name="Outcome">id of the outcome; null while <see cref="Next"/> names a part that follows</param>
/// <param name="Words">the result with its arithmetic, for the history, the case page and papers</param>
public sealed record Settled(string? Outcome, Text? Words = null)
{
    /// <summary>The part that is due now; null: the step is done.</summary>
    public string? Next { get; init; }

    /// <summary>What was found, as <see cref="HumanStep.Paths"/> name it: read as "step.path" by conditions and papers.</summary>
    public JsonElement? Record { get; init; }

    /// <summary>What votes have always recorded; of a Vote alone, in place of <see cref="Record"/>.</summary>
    public VoteRecord? Vote { get; init; }

    /// <summary>False for what could not take place (too few came): then neither drawn checks nor papers of the dossier are demanded.</summary>
    public bool TookPlace { get; init; } = true;

    /// <summary>What it brings about besides: a paper issued, an invitation sent.</summary>
    public ImmutableArray<CaseEvent> Brings { get; init; } = [];

    /// <summary>A part is finished, another one follows.</summary>
    public static Settled Then(string part, Text? words = null) => new(null, words) { Next = part };

    /// <summary>A record as it is stored.</summary>
    public static JsonElement Recorded<T>(T record) => JsonSerializer.SerializeToElement(record, CaseJson.Options);
}
