using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Rules.Forms;

/// <summary>
/// The form for criteria, one per row. The source value of a computed criterion cannot be edited here. Its scale is typed as "0: 20; 0,5:
/// 60; 1: 100".
/// </summary>
internal sealed class CriteriaForm : RuleForm<CriteriaRule>
{
    private const string Points = "points",
        Met = "met",
        Computed = "computed";

    private static readonly (string Id, string Vi)[] Answers =
    [
        ("true", "có"),
        ("false", "không"),
        ("good", "tốt"),
        ("fair", "khá"),
        ("average", "trung bình"),
        ("poor", "kém"),
    ];

    public override Text Name => new("Tiêu chí chấm điểm", "Scoring criteria");

    protected override ImmutableArray<Field> Fields(CriteriaRule? current, RuleFormContext context) =>
        [
            new("criteria", FieldType.Repeat, new("Tiêu chí", "Criteria"))
            {
                Required = true,
                MinItems = 1,
                Fields =
                [
                    new("vi", FieldType.Text, new("Tiêu chí", "Criterion")) { Required = true },
                    new("group", FieldType.Text, new("Nhóm", "Group")),
                    new("max", FieldType.Number, new("Điểm tối đa", "Maximum points")) { Required = true, Min = 0 },
                    new("step", FieldType.Number, new("Chấm theo bước", "In steps of")) { Min = 0 },
                    new("by", FieldType.Choice, new("Cách chấm", "Scoring method"))
                    {
                        Required = true,
                        Options = ScoringMethods(current),
                    },
                    .. ScaleFields(current),
                    RowIdentity.CreateField(
                        (current?.Criteria ?? []).Select(criterion => (criterion.Id, criterion.Name)),
                        "Là tiêu chí nào trước đây",
                        "Replaces"
                    ),
                ],
            },
        ];

    private static ImmutableArray<FieldOption> ScoringMethods(CriteriaRule? current)
    {
        var manualMethods = Options(
            (Points, new("cho điểm", "points")),
            (Met, new("đạt hoặc không đạt", "pass or fail"))
        );
        return current is not null && current.Criteria.Any(criterion => criterion.By == CriterionKind.Computed)
            ? [.. manualMethods, new(Computed, new("hệ thống tự tính", "calculated"))]
            : manualMethods;
    }

    private static ImmutableArray<Field> ScaleFields(CriteriaRule? current) =>
        current is null || current.Criteria.All(criterion => criterion.Worth.IsEmpty)
            ? []
            :
            [
                new("worth", FieldType.Text, new("Được bao nhiêu phần trăm điểm", "Percentage of points"))
                {
                    Help = new(
                        "Của tiêu chí tự tính, ví dụ 0: 20; 0,5: 60; 1: 100",
                        "For calculated criteria, e.g. 0: 20; 0,5: 60; 1: 100"
                    ),
                },
            ];

    protected override JsonObject Fill(CriteriaRule current) =>
        new()
        {
            ["criteria"] = new JsonArray([
                .. current.Criteria.Select(criterion => new JsonObject
                {
                    ["vi"] = criterion.Vi,
                    ["group"] = criterion.Group is null
                        ? null
                        : current.InOrder.First(group => group.Id == criterion.Group).Vi,
                    ["max"] = criterion.Max,
                    ["step"] = criterion.Step == 0 ? null : criterion.Step,
                    ["by"] = criterion.By switch
                    {
                        CriterionKind.Points => Points,
                        CriterionKind.Met => Met,
                        CriterionKind.Computed => Computed,
                    },
                    ["worth"] = criterion.Worth.IsEmpty ? null : string.Join("; ", criterion.Worth.Select(Print)),
                    [RowIdentity.PreviousIdField] = criterion.Id,
                }),
            ]),
        };

    protected override CriteriaRule Read(RuleFormValues typed, CriteriaRule? current)
    {
        var rows = typed.Rows("criteria");
        var ids = RowIdentity.AssignIds(rows);
        var groups = BuildGroups(rows, current);
        return new(
            [
                .. rows.Select(
                    (row, index) =>
                        ReadCriterion(
                            row,
                            ids[index],
                            current?.Criteria.FirstOrDefault(criterion => criterion.Id == ids[index]),
                            groups
                        )
                ),
            ],
            [.. groups]
        );
    }

    private static Criterion ReadCriterion(
        RuleFormValues row,
        string id,
        Criterion? before,
        IReadOnlyCollection<CriteriaGroup> groups
    )
    {
        if (row.Number("max") <= 0)
            throw row.ErrorAt("max", "Điểm tối đa phải lớn hơn 0.", "Maximum points must be greater than 0.");
        var vi = row.TextOf("vi")!;
        var by = row.TextOf("by") switch
        {
            Met => CriterionKind.Met,
            Computed => CriterionKind.Computed,
            _ => CriterionKind.Points,
        };
        if (by == CriterionKind.Computed && before?.Of is null)
            throw row.ErrorAt(
                "by",
                "Chỉ tiêu chí đã được vẽ là tự tính mới tự tính được; đề nghị chọn cách chấm khác.",
                "This criterion has no calculation defined. Choose another scoring method."
            );
        var group = row.TextOf("group") is { } name ? groups.First(criteria => criteria.Vi == name).Id : null;
        return new(
            id,
            vi,
            RowIdentity.EnglishNameOf(vi, before?.Vi, before?.En),
            row.Number("max"),
            row.Number("step"),
            group,
            by,
            by == CriterionKind.Computed ? before!.Of : null,
            by == CriterionKind.Computed ? ReadScale(row, before!) : [],
            before?.When
        );
    }

    /// <summary>
    /// Builds the groups from the typed names. If a group's name is gone and its criteria have a new name, the group was renamed.
    /// </summary>
    private static List<CriteriaGroup> BuildGroups(ImmutableArray<RuleFormValues> rows, CriteriaRule? current)
    {
        CriteriaGroup[] before = [.. current?.InOrder ?? []];
        var names = rows.Select(row => row.TextOf("group")).OfType<string>().Distinct().ToArray();
        var groups = new List<CriteriaGroup>();
        foreach (var name in names)
        {
            var existing = before.FirstOrDefault(group => group.Vi == name)
                ?? before.FirstOrDefault(group =>
                    !names.Contains(group.Vi)
                    && groups.All(added => added.Id != group.Id)
                    && rows.Any(row =>
                        row.TextOf("group") == name
                        && current!.Criteria.Any(criterion =>
                            criterion.Id == row.TextOf(RowIdentity.PreviousIdField) && criterion.Group == group.Id
                        )
                    )
                );
            groups.Add(
                existing is null
                    ? new(Slug.Create(name, before.Concat(groups).Select(group => group.Id)), name, name)
                    : existing with
                    {
                        Vi = name,
                        En = RowIdentity.EnglishNameOf(name, existing.Vi, existing.En),
                    }
            );
        }
        return groups;
    }

    private static string Print(Worth worth) =>
        string.Create(
            Vietnamese.Culture,
            $"{(worth.Of.Number is { } from ? Print(from) : AnswerOf(worth.Of))}: {worth.PerCent:0.##}"
        );

    /// <summary>Adds a zero to a number with exactly three decimals, which could be mistaken for thousands.</summary>
    private static string Print(decimal number)
    {
        var text = number.ToString("0.####", Vietnamese.Culture);
        return TypedNumber.Read(text, Language.Vietnamese) is null ? $"{text}0" : text;
    }

    private static string AnswerOf(Value value) =>
        value.ToJson()?.ToString() is { } id ? Answers.FirstOrDefault(answer => answer.Id == id).Vi ?? id : "";

    private static ImmutableArray<Worth> ReadScale(RuleFormValues row, Criterion before)
    {
        if (row.TextOf("worth") is not { } typed)
            return [];
        if (typed == string.Join("; ", before.Worth.Select(Print)))
            return before.Worth;
        return
        [
            .. typed
                .Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                .Select(pair =>
                {
                    if (
                        pair.Split(':', StringSplitOptions.TrimEntries) is not [{ Length: > 0 } of, var share]
                        || NumberIn(row, share) is not (>= 0 and <= 100 and var percent)
                    )
                        throw row.ErrorAt(
                            "worth",
                            $"Không đọc được “{pair}”. Đề nghị viết như 0,5: 60.",
                            $"“{pair}” is not valid. Use the format 0,5: 60."
                        );
                    return new Worth(
                        NumberIn(row, of) is { } from ? Value.Of(from)
                            : Answers.FirstOrDefault(answer => answer.Vi == of).Id is { } id
                                ? id is "true" or "false" ? Value.Of(id == "true")
                                    : Value.Of(id)
                            : Value.Of(of),
                        percent
                    );
                }),
        ];
    }

    /// <summary>
    /// Returns null for a word. A number that cannot be read is refused, so that it is not mistaken for a word.
    /// </summary>
    private static decimal? NumberIn(RuleFormValues row, string text)
    {
        var typed = text.TrimEnd('%', ' ');
        if (TypedNumber.ProblemOf(typed, Language.Vietnamese) is not ({ } problem and not NumberProblem.NotANumber))
            return TypedNumber.Read(typed, Language.Vietnamese);
        var why = TypedNumber.Explain(problem, isWhole: false);
        throw row.ErrorAt("worth", $"“{text}”: {why.Vi}", $"“{text}”: {why.En}");
    }
}
