namespace Procedures.Simulation;

/// <summary>What a scenario found wrong.</summary>
/// <param name="Step">the number of the scenario's step, from 1</param>
/// <param name="Sentence">in English, with the ids that the file uses</param>
public sealed record ScenarioFailure(int Step, string Sentence)
{
    /// <summary>The same for an administrator. The Vietnamese text uses the names of the workflow.</summary>
    public Text Explanation { get; init; } = new(Sentence);

    /// <summary>What would make the expectation true. Null: the step itself could not be done.</summary>
    internal ExpectationChange? Change { get; init; }

    /// <summary>The sentence compares a refusal with the Vietnamese words that the scenario expects.</summary>
    public bool QuotesExpectedRefusal { get; init; }

    public bool Equals(ScenarioFailure? other) => Step == other?.Step && Sentence == other.Sentence;

    public override int GetHashCode() => HashCode.Combine(Step, Sentence);

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"step {Step}: {Sentence}");
}

/// <param name="Path">property names and list positions inside <c>expect</c></param>
/// <param name="Found">the new value; null: the expectation can only be removed</param>
internal sealed record ExpectationChange(ImmutableArray<object> Path, JsonElement? Found = null);
