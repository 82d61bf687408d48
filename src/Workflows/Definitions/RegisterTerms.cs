using Procedures.Running;

namespace Procedures.Definitions;

/// <summary>
/// The members of an organisation and of those below it for whom a condition holds. Each is a row with the member's id in <c>member</c>:
/// <c>{"members": condition over subject.* and records.*, "of": organisations?, "with": {column: term}?}</c>. Without <c>of</c>, the case's
/// organisation is used.
/// </summary>
/// <param name="Place">one organisation or several</param>
/// <param name="With">further columns, each looked up for the member</param>
public sealed record MembersTerm(Condition That, Term? Place, ImmutableSortedDictionary<string, Term> With) : Term
{
    public const string MemberColumn = "member";

    public override Value Evaluate(IValues values)
    {
        var rows = ImmutableArray.CreateBuilder<Value>();
        var missing = new List<FactKey>();
        foreach (var member in values.MembersOf(Place?.Evaluate(values)))
            try
            {
                if (That.Holds(member))
                    rows.Add(CreateRow(member));
            }
            // collect the missing facts of all members, so that they are requested together
            catch (FactMissing exception)
            {
                missing.AddRange(exception.Keys);
            }
        return missing.Count == 0 ? Value.Of(rows.ToImmutable()) : throw new FactMissing([.. missing.Distinct()]);
    }

    private ObjectValue CreateRow(IValues member) =>
        new(
            JsonSerializer.SerializeToElement(
                new JsonObject(
                    With.Select(column => KeyValuePair.Create(column.Key, column.Value.Evaluate(member).ToJson()))
                        .Prepend(KeyValuePair.Create(MemberColumn, member.GetValue("subject.person").ToJson()))
                )
            )
        );

    /// <summary>Whether its rows have the column.</summary>
    internal bool HasColumn(string column) => column == MemberColumn || With.ContainsKey(column);

    internal override IEnumerable<Term> Operands => That.Operands.Concat(With.Values).Append(Place).OfType<Term>();

    public override IEnumerable<Reference> References =>
        [.. That.References, .. Place?.References ?? [], .. With.Values.SelectMany(column => column.References)];

    public override JsonNode ToJson()
    {
        var json = new JsonObject { ["members"] = That.ToJson() };
        if (Place is not null)
            json["of"] = Place.ToJson();
        if (!With.IsEmpty)
            json["with"] = TermJson.WriteColumns(With);
        return json;
    }
}

/// <summary>
/// Whether an organisation is another one or is below it today: <c>{"within": ["request.toCell",
/// "place.grassroots"]}</c>. Empty when one of them is not known.
/// </summary>
public sealed record WithinTerm(Term Organisation, Term Other) : ComputedTerm
{
    internal override string Name => "within";
    internal override ImmutableArray<Term> Parts => [Organisation, Other];

    public override Value Evaluate(IValues values) =>
        AsWholeNumber(Organisation.Evaluate(values)) is { } first && AsWholeNumber(Other.Evaluate(values)) is { } other
            ? Value.Of(values.IsWithin(first, other))
            : Value.Empty;
}

/// <summary>
/// Completed years from the first day to the second. Counted from 29 February, a year is completed on 28 February if
/// that year has no 29th.
/// </summary>
public sealed record YearsBetween(Term From, Term To) : ComputedTerm
{
    internal override string Name => "yearsBetween";
    internal override ImmutableArray<Term> Parts => [From, To];

    public override Value Evaluate(IValues values) =>
        CountCompletedYears(From.Evaluate(values).Day, To.Evaluate(values).Day);

    internal static Value CountCompletedYears(DateOnly? first, DateOnly? last) =>
        first is { } from && last is { } to && to >= from
            ? Value.Of(to.Year - from.Year - (from.AddYears(to.Year - from.Year) > to ? 1 : 0))
            : Value.Empty;
}

/// <summary>
/// The greatest number in a rule's list that a number has reached: <c>{"reached": "badge.milestones", "of": term}</c>. Empty when it has
/// reached none.
/// </summary>
public sealed record ReachedTerm(string Rule, Term Number) : Term
{
    public override Value Evaluate(IValues values) =>
        Number.Evaluate(values).Number is not { } number ? Value.Empty
        : values
            .Rule(Rule)
            .Items.Select(item =>
                decimal.TryParse(item.Print(), NumberStyles.None, CultureInfo.InvariantCulture, out var step)
                    ? step
                    : (decimal?)null
            )
            .Where(step => step <= number)
            .Max()
            is { } reached
            ? Value.Of(reached)
        : Value.Empty;

    internal override IEnumerable<Term> Operands => [Number];

    public override IEnumerable<Reference> References => [Reference.Rule(Rule), .. Number.References];

    public override JsonNode ToJson() => new JsonObject { ["reached"] = Rule, ["of"] = Number.ToJson() };
}
