using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>A change of the register: its kind and the terms of its values.</summary>
public sealed record Effect(
    string? On,
    string Kind,
    ImmutableSortedDictionary<string, Term> Values,
    Condition? When = null
)
{
    /// <summary>Path to a repeat. The change is made once for each row, and either all rows succeed or none.</summary>
    public string? Each { get; init; }
}
