using System.Text.Json.Serialization;
using Procedures.Definitions;
using Procedures.Rules.Forms;

namespace Procedures.Rules;

/// <summary>What bars grades, whatever the points and the votes.</summary>
public sealed record GatesRule(ImmutableArray<Gate> Gates) : RuleContent
{
    public ImmutableArray<Gate> Gates { get; init; } = Distinct(Gates, gate => gate.Id);

    internal override RuleForm Form => RuleForms.Gates;
    internal override IEnumerable<Reference> References =>
        Gates.SelectMany(gate => gate.Unless.References.Concat(Merge.References(gate.Words)));
}

/// <summary>Grades that are not open unless something holds.</summary>
/// <param name="Unless">reads <c>terms.*</c>, which the procedure defines</param>
/// <param name="Vi">the reason, worded to follow "vì"; may name values in braces</param>
public sealed record Gate(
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
