using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Rules.Forms;

/// <summary>
/// The form for gates. Each gate uses a condition that the rules already have, and its number can be changed. A new kind of condition
/// cannot be entered here.
/// </summary>
internal sealed class GatesForm : RuleForm<GatesRule>
{
    public override Text Name => new("Điều kiện chặn mức", "Grade restrictions");

    protected override ImmutableArray<Field> Fields(GatesRule? current, RuleFormContext context) =>
        [
            new("gates", FieldType.Repeat, new("Điều kiện", "Restrictions"))
            {
                Required = true,
                MinItems = 1,
                Fields =
                [
                    new(
                        "vi",
                        FieldType.LongText,
                        new("Vì sao không xếp được, như người đọc sẽ thấy", "Reason shown to users")
                    )
                    {
                        Required = true,
                    },
                    new("blocks", FieldType.MultiChoice, new("Không được xếp", "Excluded grades"))
                    {
                        Required = true,
                        Options = GradeOptions(current, context),
                    },
                    new("unless", FieldType.Choice, new("Xét theo điều kiện nào", "Condition"))
                    {
                        Required = true,
                        Options =
                        [
                            .. KnownGates(current, context).Select(gate => new FieldOption(gate.Id, gate.Words)),
                        ],
                    },
                    new("limit", FieldType.Number, new("Mức cần đạt", "Required value"))
                    {
                        Help = new(
                            "Chỉ điền khi điều kiện có một con số, ví dụ 0,3 là 30 %.",
                            "Only if the condition contains a number, e.g. 0.3 for 30%."
                        ),
                    },
                    RowIdentity.CreateField(
                        (current?.Gates ?? []).Select(gate => (gate.Id, gate.Words)),
                        "Là điều kiện nào trước đây",
                        "Replaces"
                    ),
                ],
            },
        ];

    /// <summary>Returns the gates whose conditions can be chosen: the rule's own, or those of all rules if the rule is new.</summary>
    private static IEnumerable<GradeRestriction> KnownGates(GatesRule? current, RuleFormContext context)
    {
        var allRules = context.Rules.All.Select(value => value.Content).OfType<GatesRule>();
        var rules = current is null ? allRules : [current];
        return rules.SelectMany(rule => rule.Gates).DistinctBy(gate => gate.Id);
    }

    private static ImmutableArray<FieldOption> GradeOptions(GatesRule? current, RuleFormContext context)
    {
        var blocked = (current?.Gates ?? []).SelectMany(gate => gate.Blocks).Distinct().ToArray();
        // the grades or bands that include all blocked grades
        var matchingScales = context
            .Rules.All.Where(value => value.CoversDay(context.Today))
            .Select(value =>
                value.Content switch
                {
                    GradesRule grades => grades.Grades.Select(grade => new FieldOption(grade.Id, grade.Name)).ToArray(),
                    BandsRule bands => [.. bands.Bands.Select(band => new FieldOption(band.Id, band.Name))],
                    _ => [],
                }
            )
            .Where(options => options.Length > 0 && blocked.All(id => options.Any(option => option.Id == id)));
        return current is null
            ? [.. matchingScales.SelectMany(options => options).DistinctBy(option => option.Id)]
            : [.. matchingScales.FirstOrDefault() ?? [.. blocked.Select(id => new FieldOption(id, new(id)))]];
    }

    protected override JsonObject Fill(GatesRule current) =>
        new()
        {
            ["gates"] = new JsonArray([
                .. current.Gates.Select(gate => new JsonObject
                {
                    ["vi"] = gate.Vi,
                    ["blocks"] = new JsonArray([.. gate.Blocks.Select(id => JsonValue.Create(id))]),
                    ["unless"] = gate.Id,
                    ["limit"] = NumericComparisons(gate.Unless.ToJson()) is [var only]
                        ? only["value"]!.DeepClone()
                        : null,
                    [RowIdentity.PreviousIdField] = gate.Id,
                }),
            ]),
        };

    protected override GatesRule Read(RuleFormValues typed, GatesRule? current)
    {
        var rows = typed.Rows("gates");
        var ids = RowIdentity.AssignIds(rows);
        return new([
            .. rows.Select(
                (row, index) =>
                {
                    var before = current?.Gates.FirstOrDefault(gate => gate.Id == ids[index]);
                    var vi = row.TextOf("vi")!;
                    var sourceGate = current?.Gates.FirstOrDefault(gate => gate.Id == row.TextOf("unless"))
                        ?? throw row.ErrorAt("unless", "Đề nghị chọn điều kiện.", "Choose the condition.");
                    return new GradeRestriction(
                        ids[index],
                        row.TextsOf("blocks"),
                        WithLimit(sourceGate.Unless, row),
                        vi,
                        RowIdentity.EnglishNameOf(vi, before?.Vi, before?.En)
                    );
                }
            ),
        ]);
    }

    private static Condition WithLimit(Condition unless, RuleFormValues row)
    {
        var json = unless.ToJson();
        var comparisons = NumericComparisons(json);
        if (!row.Has("limit"))
            return unless;
        if (comparisons is not [var only])
            throw row.ErrorAt(
                "limit",
                "Điều kiện này không có con số để đổi; đề nghị để trống.",
                "This condition has no number to change; leave it empty."
            );
        if (only["value"]!.GetValue<decimal>() == row.Number("limit"))
            return unless;
        only["value"] = row.Number("limit");
        return Condition.Parse(JsonSerializer.SerializeToElement(json));
    }

    /// <summary>Finds all comparisons with a number in a condition, at any depth.</summary>
    private static JsonObject[] NumericComparisons(JsonNode? node) =>
        node switch
        {
            JsonObject row when row["op"] is not null => row["value"]?.GetValueKind() == JsonValueKind.Number
                ? [row]
                : [],
            JsonObject group => [.. group.SelectMany(inside => NumericComparisons(inside.Value))],
            JsonArray list => [.. list.SelectMany(NumericComparisons)],
            _ => [],
        };
}
