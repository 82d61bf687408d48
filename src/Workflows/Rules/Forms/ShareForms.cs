using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Rules.Forms;

/// <summary>The form for a threshold, such as at least 2/3 of the members.</summary>
internal sealed class ThresholdForm : RuleForm<ThresholdRule>
{
    private const string AtLeast = "at-least",
        MoreThan = "more-than";

    public override Text Name => new("Tỷ lệ cần đạt", "Threshold");

    protected override ImmutableArray<Field> Fields(ThresholdRule? current, RuleFormContext context) =>
        [
            new("comparator", FieldType.Choice, new("So với tỷ lệ", "Comparison"))
            {
                Required = true,
                Options = Options((AtLeast, new("ít nhất", "at least")), (MoreThan, new("trên", "more than"))),
            },
            WholeNumberField("part", new("Số phần", "Numerator")),
            WholeNumberField("whole", new("Trên tổng số phần", "Denominator")) with
            {
                Help = new(
                    "2/3 là: 2 phần trên tổng số 3 phần.",
                    "For 2/3, the numerator is 2 and the denominator is 3."
                ),
            },
            new("base", FieldType.Choice, new("Tính trên", "Based on"))
            {
                Required = true,
                Options = BaseOptions(current, context),
            },
        ];

    private static ImmutableArray<FieldOption> BaseOptions(ThresholdRule? current, RuleFormContext context)
    {
        ImmutableArray<FieldOption> known =
        [
            .. Options(
                (WhoCounts.MembersOfBody, new("tất cả thành viên của tập thể", "all members of the body")),
                (WhoCounts.Present, new("người có mặt", "members present")),
                ("organisations-below", new("các tổ chức trực thuộc", "subordinate organisations"))
            ),
            .. context
                .RulesOf<ListRule>()
                .Where(rule => rule.Id.StartsWith("vote.base.", StringComparison.Ordinal))
                .Select(rule => rule with { Short = null }),
        ];
        return current is null || known.Any(option => option.Id == current.Base)
            ? known
            : [.. known, new(current.Base, new(current.Base))];
    }

    protected override JsonObject Fill(ThresholdRule current) =>
        new()
        {
            ["comparator"] = current.Threshold.Strict ? MoreThan : AtLeast,
            ["part"] = current.Threshold.Part,
            ["whole"] = current.Threshold.Whole,
            ["base"] = current.Base,
        };

    protected override ThresholdRule Read(RuleFormValues typed, ThresholdRule? current)
    {
        var part = typed.WholeNumber("part");
        var whole = typed.WholeNumber("whole");
        var strict = typed.TextOf("comparator") == MoreThan;
        if (part > whole)
            throw typed.ErrorAt(
                "part",
                $"{part}/{whole} lớn hơn cả tổng số; đề nghị xem lại.",
                $"{part}/{whole} is more than 100%. Check the numbers."
            );
        if (strict && part == whole)
            throw typed.ErrorAt(
                "part",
                "Không ai đạt được trên toàn bộ; đề nghị chọn “ít nhất”.",
                "More than 100% is impossible. Choose “at least”."
            );
        return new(new(part, whole, strict), typed.TextOf("base")!);
    }
}

/// <summary>The form for a cap, such as at most 3/10 of the seats.</summary>
internal sealed class CapForm : RuleForm<CapRule>
{
    public override Text Name => new("Mức tối đa theo tỷ lệ", "Proportional limit");

    protected override ImmutableArray<Field> Fields(CapRule? current, RuleFormContext context) =>
        [
            WholeNumberField("part", new("Nhiều nhất: số phần", "Maximum: numerator")),
            WholeNumberField("whole", new("Trên tổng số phần", "Denominator")),
            new("atLeast", FieldType.Number, new("Luôn được ít nhất", "Minimum always allowed"))
            {
                Whole = true,
                Min = 0,
            },
            new(
                "others",
                FieldType.YesNo,
                new("Tính trên số còn lại, không tính chính họ", "Based on the rest of the group only")
            )
            {
                Required = true,
            },
            new(
                "joinBelow",
                FieldType.Number,
                new(
                    "Nhóm ít hơn chừng này người thì gộp với nhóm kế tiếp",
                    "Merge groups smaller than this with the next"
                )
            )
            {
                Whole = true,
                Min = 0,
            },
        ];

    protected override JsonObject Fill(CapRule current) =>
        new()
        {
            ["part"] = current.Part,
            ["whole"] = current.Whole,
            ["atLeast"] = current.AtLeast == 0 ? null : current.AtLeast,
            ["others"] = current.Of == CapRule.Others,
            ["joinBelow"] = current.JoinBelow == 0 ? null : current.JoinBelow,
        };

    protected override CapRule Read(RuleFormValues typed, CapRule? current) =>
        new(
            typed.WholeNumber("part"),
            typed.WholeNumber("whole"),
            typed.WholeNumber("atLeast"),
            typed.IsYes("others") ? CapRule.Others : null,
            typed.WholeNumber("joinBelow")
        );
}
