namespace Procedures.Definitions;

/// <summary>
/// The position of an item in a rule's list, from 1. For several items it is the lowest position. Empty when no item is in the list.
/// </summary>
internal sealed record RankTerm(string Rule, Term Item) : Term
{
    public override Value Evaluate(IValues values)
    {
        var items = Item.Evaluate(values).Items;
        foreach (var (index, listed) in values.Rule(Rule).Items.Index())
            if (items.Any(listed.IsSameAs))
                return Value.Of(index + 1);
        return Value.Empty;
    }

    internal override IEnumerable<Term> Operands => [Item];

    public override IEnumerable<Reference> References => [Reference.Rule(Rule), .. Item.References];

    public override JsonNode ToJson() => new JsonObject { ["rank"] = Rule, ["of"] = Item.ToJson() };
}

/// <summary>The items of several lists, each once.</summary>
internal sealed record DistinctTerm(ImmutableArray<Term> Lists) : ComputedTerm
{
    internal override string Name => "distinct";
    internal override ImmutableArray<Term> Parts => Lists;

    public override Value Evaluate(IValues values) =>
        Value.Of([.. Lists.SelectMany(list => list.Evaluate(values).Items).Distinct()]);
}
