using Procedures.Api.Application.Rules.Regulations.Matching;
using Procedures.Api.Application.Rules.Regulations.Texts;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Rules;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>A regulation with the rule values that are based on it.</summary>
internal sealed record RegulationCheck(
    StoredRegulation Regulation,
    RegulationText Text,
    ImmutableArray<CheckedValue> Values
)
{
    public CheckedValue? Find(string? item) => Values.FirstOrDefault(value => value.Item == item);

    /// <summary>The clause that a value cites already in this text; null if it cites none, or another text.</summary>
    public string? ArticleOf(CheckedValue value) =>
        Regulation.Name.Is(value.Held.Basis) ? value.Held.Basis!.Article : null;
}

/// <summary>A value as it is on the first day on which the regulation concerns it.</summary>
internal sealed record CheckedValue(
    OverridableItem Thing,
    ContentPeriod Held,
    DateOnly From,
    RuleValue Rule,
    SoughtValue Sought
)
{
    public const string Confirmed = "confirmed",
        Changed = "changed",
        Kept = "kept";

    public string Item => Thing.Key;
    public ImmutableArray<Definition> Procedures { get; init; } = [];
    public ValueMatch Match { get; init; } = new(MatchResult.NotFound, [], null, 0);

    /// <summary>Null while nobody has decided.</summary>
    public string? Decision { get; init; }

    /// <summary>
    /// The value was changed to follow the regulation, but the change starts before the regulation is in force.
    /// </summary>
    public bool BeginsEarly { get; init; }

    public int? Passage => Match.Passages is [var best, ..] ? best : null;
}
