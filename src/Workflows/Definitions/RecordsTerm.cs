using Procedures.Records;

namespace Procedures.Definitions;

/// <summary>The records of a type that an office has defined, as rows. Records that have ended are left out.</summary>
/// <param name="Member">null: about anybody</param>
/// <param name="KeptBy">null: any organisation if a member is named, otherwise that of the case</param>
/// <param name="Where">the values that a record must have</param>
/// <param name="Give">"count" or a column; null: the rows</param>
public sealed record RecordsTerm(
    string Kind,
    Term? Member,
    Term? KeptBy,
    ImmutableSortedDictionary<string, Term> Where,
    string? Give
) : Term
{
    private const string Count = "count";

    public override Value Evaluate(IValues values)
    {
        var rows = Find(values);
        foreach (var (column, term) in Where)
        {
            var wanted = term.Evaluate(values);
            rows = rows.Where(row => Value.GetValue(row.Json, column).IsSameAs(wanted));
        }
        return Give switch
        {
            null => Value.Of([.. rows]),
            Count => Value.Of(rows.Count()),
            _ => Value.Of([.. rows.SelectMany(row => Value.GetValue(row.Json, Give).Items)]),
        };
    }

    private IEnumerable<ObjectValue> Find(IValues values)
    {
        PersonId? member = Member?.Evaluate(values).Whole is { } person ? new(person) : null;
        OrganisationId? keeper = KeptBy?.Evaluate(values).Whole is { } organisation ? new(organisation) : null;
        var hasEmptyFilter = Member is not null && member is null || KeptBy is not null && keeper is null;
        return hasEmptyFilter ? [] : values.KeptRecords(Kind, member, keeper);
    }

    internal override IEnumerable<Term> Operands => new[] { Member, KeptBy }.OfType<Term>().Concat(Where.Values);

    public override IEnumerable<Reference> References =>
        [
            Reference.Rule(OfficeRecords.RuleIdOf(Kind)),
            .. Member?.References ?? [],
            .. KeptBy?.References ?? [],
            .. Where.Values.SelectMany(term => term.References),
        ];

    public override JsonNode ToJson()
    {
        var json = new JsonObject { ["records"] = Kind };
        if (Member is not null)
            json["member"] = Member.ToJson();
        if (KeptBy is not null)
            json[KeptRecord.KeeperField] = KeptBy.ToJson();
        foreach (var (column, term) in Where)
            (json["where"] ??= new JsonObject())[column] = term.ToJson();
        if (Give is not null)
            json["give"] = Give;
        return json;
    }
}
