using Procedures.Deadlines;
using Procedures.Steps;

namespace Procedures.Rules.Forms;

/// <summary>"30 ngày làm việc".</summary>
internal sealed class DurationForm : RuleForm<DurationRule>
{
    public override Text Name => new("Thời hạn", "A time limit");

    /// <summary>The units of time, for this and other forms.</summary>
    public static ImmutableArray<FieldOption> Units { get; } =
        Options(
            ("working-days", new("ngày làm việc", "working days")),
            ("days", new("ngày", "days")),
            ("months", new("tháng", "months")),
            ("years", new("năm", "years"))
        );

    private static readonly ImmutableArray<DeadlineUnit> ByOption =
    [
        DeadlineUnit.WorkingDays,
        DeadlineUnit.Days,
        DeadlineUnit.Months,
        DeadlineUnit.Years,
    ];

    public static string NameOf(DeadlineUnit unit) => Units[ByOption.IndexOf(unit)].Id;

    public static DeadlineUnit UnitOf(string? name) =>
        ByOption[Math.Max(0, Units.Index().FirstOrDefault(unit => unit.Item.Id == name).Index)];

    protected override ImmutableArray<Field> Fields(DurationRule? now, RuleFormContext context) =>
        [
            Whole("amount", new("Số lượng", "How many"), 0),
            new("unit", FieldType.Choice, new("Tính bằng", "Counted in")) { Required = true, Options = Units },
            new("before", FieldType.YesNo, new("Tính lùi về trước ngày mốc", "Counted back from its date"))
            {
                Required = true,
            },
        ];

    protected override JsonObject Fill(DurationRule now) =>
        new()
        {
            ["amount"] = Math.Abs(now.Duration.Amount),
            ["unit"] = NameOf(now.Duration.Unit),
            ["before"] = now.Duration.Amount < 0,
        };

    protected override DurationRule Read(Typed typed, DurationRule? now) =>
        new(
            new(typed.Yes("before") ? -typed.Whole("amount") : typed.Whole("amount"), UnitOf(typed.Word("unit"))),
            now?.CountedFrom,
            now?.ChosenBy
        );
}

/// <summary>"3 lần".</summary>
internal sealed class CountForm : RuleForm<CountRule>
{
    public override Text Name => new("Một số", "A number");

    protected override ImmutableArray<Field> Fields(CountRule? now, RuleFormContext context) =>
        [
            new("count", FieldType.Number, new("Số", "Number"))
            {
                Required = true,
                Whole = true,
                Min = now?.Min ?? 0,
                Max = now?.Max,
            },
        ];

    protected override JsonObject Fill(CountRule now) => new() { ["count"] = now.Count };

    protected override CountRule Read(Typed typed, CountRule? now) =>
        new(typed.Whole("count")) { Min = now?.Min, Max = now?.Max };
}

/// <summary>Có hoặc không.</summary>
internal sealed class FlagForm : RuleForm<FlagRule>
{
    public override Text Name => new("Có hoặc không", "Yes or no");

    protected override ImmutableArray<Field> Fields(FlagRule? now, RuleFormContext context) =>
        [new("on", FieldType.YesNo, new("Áp dụng", "It applies")) { Required = true }];

    protected override JsonObject Fill(FlagRule now) => new() { ["on"] = now.On };

    protected override FlagRule Read(Typed typed, FlagRule? now) => new(typed.Yes("on"));
}

/// <summary>From which date of a case something runs.</summary>
internal sealed class DateForm : RuleForm<DateRule>
{
    public override Text Name => new("Tính từ ngày nào", "From which date");

    protected override ImmutableArray<Field> Fields(DateRule? now, RuleFormContext context)
    {
        var known = RuleWords.Dates;
        return
        [
            new("date", FieldType.Choice, new("Tính từ", "Counted from"))
            {
                Required = true,
                Options =
                    now is null || known.Any(option => option.Id == now.Date)
                        ? known
                        : [.. known, new(now.Date, new(now.Date))],
            },
        ];
    }

    protected override JsonObject Fill(DateRule now) => new() { ["date"] = now.Date };

    protected override DateRule Read(Typed typed, DateRule? now) => new(typed.Word("date")!);
}

/// <summary>How a statutory deadline is extended.</summary>
internal sealed class ExtensionForm : RuleForm<ExtensionRule>
{
    public override Text Name => new("Gia hạn", "An extension");

    protected override ImmutableArray<Field> Fields(ExtensionRule? now, RuleFormContext context) =>
        [
            Whole("amount", new("Gia hạn nhiều nhất", "Extended by at most")),
            new("unit", FieldType.Choice, new("Tính bằng", "Counted in"))
            {
                Required = true,
                Options = DurationForm.Units,
            },
            Whole("times", new("Số lần trong một hồ sơ", "Times in one case")),
            new("by", FieldType.Choice, new("Người gia hạn", "Who extends it"))
            {
                Required = true,
                Options = RuleWords.Posts(context, now?.By),
            },
        ];

    protected override JsonObject Fill(ExtensionRule now) =>
        new()
        {
            ["amount"] = now.AtMost.Amount,
            ["unit"] = DurationForm.NameOf(now.AtMost.Unit),
            ["times"] = now.Times,
            ["by"] = now.By,
        };

    protected override ExtensionRule Read(Typed typed, ExtensionRule? now) =>
        new(
            new(typed.Whole("amount"), DurationForm.UnitOf(typed.Word("unit"))),
            typed.Whole("times"),
            typed.Word("by")!
        );
}
