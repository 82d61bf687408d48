using System.Text.Json.Serialization;
using Procedures.Organisations;
using Procedures.Records;
using Procedures.Rules.Forms;

namespace Procedures.Rules;

/// <summary>A kind of record that an office defines. The id of the rule is "record." and the id of the kind.</summary>
/// <param name="OfOrganisations">false: its records are about members</param>
/// <param name="EndedBy">a built-in kind of record; a later record of that kind about the same subject ends a record of
/// this kind</param>
public sealed record RecordRule(string Vi, string En, bool OfOrganisations = false, string? EndedBy = null)
    : RuleContent
{
    public ImmutableArray<RecordField> Fields { get; init; } = [];

    /// <summary>Only these posts of the keeping organisation read it. Empty: all who read its ordinary cases.</summary>
    public ImmutableArray<string> Readers { get; init; } = [];

    public ImmutableArray<RecordFigure> Figures { get; init; } = [];

    [JsonIgnore]
    public Text Name => new(Vi, En);

    [JsonIgnore]
    public bool IsRestricted => !Readers.IsEmpty;

    /// <summary>All its figures count what happened in a period, so no page needs older records.</summary>
    [JsonIgnore]
    public bool ListsEvents =>
        !Figures.IsEmpty
        && Figures.All(figure => figure.Measure is RecordMeasure.Begun or RecordMeasure.Sum or RecordMeasure.Due);

    internal override RuleForm Form => RuleForms.Record;

    internal override IEnumerable<string> ReferencedRuleIds =>
        Fields
            .Select(column => column.Options)
            .Concat(Figures.SelectMany(figure => new[] { figure.Rule, figure.ProvinceRule, figure.Aim }))
            .OfType<string>();

    public RecordField? Field(string? id) => Fields.FirstOrDefault(field => field.Id == id);

    /// <summary>The kind as workflows see it, with the organisation that keeps each record as one more value.</summary>
    public RecordKind AsKind(string id) =>
        new(
            id,
            Name,
            [
                .. Fields.Select(field =>
                    (field.Id, field.Type == RecordField.Choice ? "text" : field.Type, field.Name)
                ),
                (KeptRecord.KeeperField, "organisation", new Text("Nơi giữ sổ", "Kept by")),
            ]
        )
        {
            OfOrganisations = OfOrganisations,
            Keys = [.. Fields.Where(field => field.Key).Select(field => field.Id)],
        };
}
