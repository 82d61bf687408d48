using Procedures.Rules;

namespace Procedures.Definitions;

/// <summary>Whether a condition holds, as yes or no: <c>{"holds": condition}</c>.</summary>
public sealed record HoldsTerm(Condition Condition) : Term
{
    public override Value Evaluate(IValues values) => Value.Of(Condition.Holds(values));

    internal override IEnumerable<Term> Operands => Condition.Operands;

    public override IEnumerable<Reference> References => Condition.References;

    public override JsonNode ToJson() => new JsonObject { ["holds"] = Condition.ToJson() };
}

/// <summary>The maximum that a cap rule allows for a group's size: <c>{"cap": rule, "of": term}</c>.</summary>
public sealed record CapTerm(string Rule, Term Number) : Term
{
    public override Value Evaluate(IValues values) =>
        values.Rule(Rule) is ObjectValue cap && Number.Evaluate(values).Number is { } number
            ? Value.Of(cap.Json.Deserialize<CapRule>(JsonSerializerOptions.Web)!.Allowed((int)number))
            : Value.Empty;

    internal override IEnumerable<Term> Operands => [Number];

    public override IEnumerable<Reference> References => [Reference.Rule(Rule), .. Number.References];

    public override JsonNode ToJson() => new JsonObject { ["cap"] = Rule, ["of"] = Number.ToJson() };
}

/// <summary>
/// The votes that a threshold rule needs out of a number: <c>{"needed": rule, "of": term}</c>. Empty when the number is not above 0.
/// </summary>
public sealed record NeededTerm(string Rule, Term Number) : Term
{
    public override Value Evaluate(IValues values) =>
        values.Rule(Rule) is ObjectValue share && Number.Evaluate(values).Number is { } number and > 0
            ? Value.Of(
                share.Json.Deserialize<ThresholdRule>(JsonSerializerOptions.Web)!.Threshold.VotesNeeded((int)number)
            )
            : Value.Empty;

    internal override IEnumerable<Term> Operands => [Number];

    public override IEnumerable<Reference> References => [Reference.Rule(Rule), .. Number.References];

    public override JsonNode ToJson() => new JsonObject { ["needed"] = Rule, ["of"] = Number.ToJson() };
}

/// <summary>
/// The value of the first case whose condition holds. A case without a condition always matches:
/// <c>{"first": [{"when": condition, "is": term}, {"is": term}]}</c>.
/// </summary>
public sealed record FirstTerm(ImmutableArray<(Condition? When, Term Is)> Cases) : Term
{
    public override Value Evaluate(IValues values) =>
        Cases
            .Where(@case => @case.When?.Holds(values) != false)
            .Select(@case => @case.Is.Evaluate(values))
            .FirstOrDefault()
        ?? Value.Empty;

    internal override IEnumerable<Term> Operands =>
        Cases.SelectMany(@case => (@case.When?.Operands ?? []).Append(@case.Is));

    public override IEnumerable<Reference> References =>
        Cases.SelectMany(@case => @case.Is.References.Concat(@case.When?.References ?? []));

    public override JsonNode ToJson() =>
        new JsonObject
        {
            ["first"] = new JsonArray([
                .. Cases.Select(@case =>
                    @case.When is { } when
                        ? new JsonObject { ["when"] = when.ToJson(), ["is"] = @case.Is.ToJson() }
                        : new JsonObject { ["is"] = @case.Is.ToJson() }
                ),
            ]),
        };
}
