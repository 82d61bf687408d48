using System.Text.Json.Serialization;
using Procedures.Definitions;
using Procedures.Rules.Forms;

namespace Procedures.Rules;

/// <summary>The criteria by which points are given.</summary>
public sealed record CriteriaRule(ImmutableArray<Criterion> Criteria, ImmutableArray<CriteriaGroup> Groups = default)
    : RuleContent
{
    public ImmutableArray<Criterion> Criteria { get; init; } = RequireValidList(Criteria, criterion => criterion.Id);

    /// <summary>The names of the groups. A group without a name is shown by its id.</summary>
    public ImmutableArray<CriteriaGroup> Groups { get; init; } = Groups.IsDefault ? [] : Groups;

    internal override RuleForm Form => RuleForms.Criteria;
    internal override IEnumerable<Reference> References =>
        Criteria.SelectMany(criterion =>
            (IEnumerable<Reference>)
                [
                    .. criterion.When?.References ?? [],
                    .. criterion.Of is { } of ? [Reference.Path(of)] : Array.Empty<Reference>(),
                ]
        );

    /// <summary>The groups in the order of their criteria, with their names.</summary>
    [JsonIgnore]
    public IEnumerable<CriteriaGroup> InOrder =>
        Criteria
            .Select(criterion => criterion.Group)
            .OfType<string>()
            .Distinct()
            .Select(id => Groups.FirstOrDefault(group => group.Id == id) ?? new(id, id, id));
}

public sealed record CriteriaGroup(string Id, string Vi, string En)
{
    [JsonIgnore]
    public Text Name => new(Vi, En);
}

/// <summary>One criterion.</summary>
/// <param name="Max">the most points</param>
/// <param name="Step">points are given in steps of this size; 0: any precision</param>
/// <param name="Of">for a computed criterion: the path of the value from which it is computed</param>
/// <param name="Worth">the scale that turns that value into points; empty: the value is a share of <paramref name="Max"/></param>
/// <param name="When">the criterion applies only if this holds; otherwise the other criteria are scaled up to the full total</param>
public sealed record Criterion(
    string Id,
    string Vi,
    string En,
    decimal Max,
    decimal Step = 0,
    string? Group = null,
    CriterionKind By = CriterionKind.Points,
    string? Of = null,
    ImmutableArray<Worth> Worth = default,
    [property: JsonConverter(typeof(ConditionConverter))] Condition? When = null
)
{
    public decimal Max { get; init; } = Max > 0 ? Max : throw new FormatException($"the criterion {Id} has no points");
    public string? Of { get; init; } =
        By != CriterionKind.Computed || Of is not null
            ? Of
            : throw new FormatException($"the calculated criterion {Id} has no source value");
    public ImmutableArray<Worth> Worth { get; init; } = Worth.IsDefault ? [] : Worth;

    [JsonIgnore]
    public Text Name => new(Vi, En);
}

[JsonConverter(typeof(EnumNameConverter<CriterionKind>))]
public enum CriterionKind
{
    [JsonStringEnumMemberName("points")]
    Points,

    /// <summary>All of the points, or none.</summary>
    [JsonStringEnumMemberName("met")]
    Met,

    /// <summary>Computed from a value of the case, not entered by hand.</summary>
    [JsonStringEnumMemberName("computed")]
    Computed,
}

/// <summary>
/// The share of the points that a value earns, written <c>[from or option, per cent]</c>. A number is a lower bound, and an option must
/// match exactly.
/// </summary>
[JsonConverter(typeof(AsPair))]
public sealed record Worth(Value Of, decimal PerCent)
{
    private sealed class AsPair : JsonConverter<Worth>
    {
        public override Worth Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            using var document = JsonDocument.ParseValue(ref reader);
            return
                document.RootElement is { ValueKind: JsonValueKind.Array } pair
                && pair.GetArrayLength() == 2
                && Value.From(pair[0]) is { IsEmpty: false } of
                && pair[1].ValueKind == JsonValueKind.Number
                ? new(of, pair[1].GetDecimal())
                : throw new JsonException("a scale entry must be [lower bound or option, percentage]");
        }

        public override void Write(Utf8JsonWriter writer, Worth value, JsonSerializerOptions options)
        {
            writer.WriteStartArray();
            JsonSerializer.Serialize(writer, value.Of.ToJson(), options);
            writer.WriteNumberValue(value.PerCent);
            writer.WriteEndArray();
        }
    }
}
