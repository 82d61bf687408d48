using Procedures.Deadlines;
using Procedures.Steps;

namespace Procedures.Rules.Forms;

/// <summary>The form for a duration, such as 30 working days.</summary>
internal sealed class DurationForm : RuleForm<DurationRule>
{
    public override Text Name => new("Thời hạn", "Time limit");

    /// <summary>The units of time, for this and other forms.</summary>
    public static ImmutableArray<FieldOption> Units { get; } =
        Options(
            ("working-days", new("ngày làm việc", "working days")),
            ("days", new("ngày", "days")),
            ("months", new("tháng", "months")),
            ("years", new("năm", "years"))
        );

    private static readonly ImmutableArray<DeadlineUnit> UnitsInOptionOrder =
    [
        DeadlineUnit.WorkingDays,
        DeadlineUnit.Days,
        DeadlineUnit.Months,
        DeadlineUnit.Years,
    ];

    public static string NameOf(DeadlineUnit unit) => Units[UnitsInOptionOrder.IndexOf(unit)].Id;

    public static DeadlineUnit UnitOf(string? name) =>
        UnitsInOptionOrder[Math.Max(0, Units.Index().FirstOrDefault(unit => unit.Item.Id == name).Index)];

    protected override ImmutableArray<Field> Fields(DurationRule? current, RuleFormContext context) =>
        [
            WholeNumberField("amount", new("Số lượng", "Number"), 0),
            new("unit", FieldType.Choice, new("Tính bằng", "Unit")) { Required = true, Options = Units },
            new("before", FieldType.YesNo, new("Tính lùi về trước ngày mốc", "Count backwards from the date"))
            {
                Required = true,
            },
        ];

    protected override JsonObject Fill(DurationRule current) =>
        new()
        {
            ["amount"] = Math.Abs(current.Duration.Amount),
            ["unit"] = NameOf(current.Duration.Unit),
            ["before"] = current.Duration.Amount < 0,
        };

    protected override DurationRule Read(RuleFormValues typed, DurationRule? current) =>
        new(
            new(
                typed.IsYes("before") ? -typed.WholeNumber("amount") : typed.WholeNumber("amount"),
                UnitOf(typed.TextOf("unit"))
            ),
            current?.CountedFrom,
            current?.ChosenBy
        );
}

/// <summary>The form for a whole number.</summary>
internal sealed class CountForm : RuleForm<CountRule>
{
    public override Text Name => new("Một số", "Number");

    protected override ImmutableArray<Field> Fields(CountRule? current, RuleFormContext context) =>
        [
            new("count", FieldType.Number, new("Số", "Number"))
            {
                Required = true,
                Whole = true,
                Min = current?.Min ?? 0,
                Max = current?.Max,
            },
        ];

    protected override JsonObject Fill(CountRule current) => new() { ["count"] = current.Count };

    protected override CountRule Read(RuleFormValues typed, CountRule? current) =>
        new(typed.WholeNumber("count")) { Min = current?.Min, Max = current?.Max };
}

/// <summary>The form for a rule that is switched on or off.</summary>
internal sealed class FlagForm : RuleForm<FlagRule>
{
    public override Text Name => new("Có hoặc không", "Yes or no");

    protected override ImmutableArray<Field> Fields(FlagRule? current, RuleFormContext context) =>
        [new("on", FieldType.YesNo, new("Áp dụng", "Applies")) { Required = true }];

    protected override JsonObject Fill(FlagRule current) => new() { ["on"] = current.On };

    protected override FlagRule Read(RuleFormValues typed, FlagRule? current) => new(typed.IsYes("on"));
}

/// <summary>The form that chooses the date of a case from which something is counted.</summary>
internal sealed class DateForm : RuleForm<DateRule>
{
    public override Text Name => new("Tính từ ngày nào", "Start date");

    protected override ImmutableArray<Field> Fields(DateRule? current, RuleFormContext context)
    {
        var known = RuleWords.Dates;
        return
        [
            new("date", FieldType.Choice, new("Tính từ", "Counted from"))
            {
                Required = true,
                Options =
                    current is null || known.Any(option => option.Id == current.Date)
                        ? known
                        : [.. known, new(current.Date, new(current.Date))],
            },
        ];
    }

    protected override JsonObject Fill(DateRule current) => new() { ["date"] = current.Date };

    protected override DateRule Read(RuleFormValues typed, DateRule? current) => new(typed.TextOf("date")!);
}

/// <summary>How a statutory deadline is extended.</summary>
internal sealed class ExtensionForm : RuleForm<ExtensionRule>
{
    public override Text Name => new("Gia hạn", "Extension");

    protected override ImmutableArray<Field> Fields(ExtensionRule? current, RuleFormContext context) =>
        [
            WholeNumberField("amount", new("Gia hạn nhiều nhất", "Maximum extension")),
            new("unit", FieldType.Choice, new("Tính bằng", "Unit")) { Required = true, Options = DurationForm.Units },
            WholeNumberField("times", new("Số lần trong một hồ sơ", "Extensions per case")),
            new("by", FieldType.Choice, new("Người gia hạn", "Who can extend it"))
            {
                Required = true,
                Options = RuleWords.PostOptions(context, current?.By),
            },
        ];

    protected override JsonObject Fill(ExtensionRule current) =>
        new()
        {
            ["amount"] = current.AtMost.Amount,
            ["unit"] = DurationForm.NameOf(current.AtMost.Unit),
            ["times"] = current.Times,
            ["by"] = current.By,
        };

    protected override ExtensionRule Read(RuleFormValues typed, ExtensionRule? current) =>
        new(
            new(typed.WholeNumber("amount"), DurationForm.UnitOf(typed.TextOf("unit"))),
            typed.WholeNumber("times"),
            typed.TextOf("by")!
        );
}
