using System.Text.Json.Serialization;
using Procedures.Definitions;
using Procedures.Rules.Forms;

namespace Procedures.Rules;

/// <summary>Restrictions that rule out grades, whatever the points and the votes.</summary>
public sealed record GatesRule(ImmutableArray<GradeRestriction> Gates) : RuleContent
{
    public ImmutableArray<GradeRestriction> Gates { get; init; } = RequireValidList(Gates, gate => gate.Id);

    internal override RuleForm Form => RuleForms.Gates;
    internal override IEnumerable<Reference> References =>
        Gates.SelectMany(gate => gate.Unless.References.Concat(Merge.References(gate.Words)));
}

/// <summary>One restriction: the grades in <c>Blocks</c> cannot be given unless its condition is met.</summary>
/// <param name="Unless">reads <c>terms.*</c>, which the procedure defines</param>
/// <param name="Vi">the reason, worded to follow "vì"; may name values in braces</param>
public sealed record GradeRestriction(
    string Id,
    ImmutableArray<string> Blocks,
    [property: JsonConverter(typeof(ConditionConverter))] Condition Unless,
    string Vi,
    string En
)
{
    [JsonIgnore]
    public Text Words => new(Vi, En);
}
