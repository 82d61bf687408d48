using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Rules.Forms;

/// <summary>The form for the reminders before and after a deadline, one per row.</summary>
internal sealed class ReminderScheduleForm : RuleForm<ReminderScheduleRule>
{
    private const string Before = "before",
        On = "on",
        After = "after",
        Month = "month";

    public override Text Name => new("Các mốc nhắc thời hạn", "Reminder schedule");

    protected override ImmutableArray<Field> Fields(ReminderScheduleRule? current, RuleFormContext context) =>
        [
            new("rungs", FieldType.Repeat, new("Mốc nhắc", "Reminders"))
            {
                Required = true,
                MinItems = 1,
                Fields =
                [
                    new("when", FieldType.Choice, new("Lúc", "When"))
                    {
                        Required = true,
                        Options = Options(
                            (Before, new("trước hạn", "before the due date")),
                            (On, new("đúng ngày đến hạn", "on the due date")),
                            (After, new("sau khi quá hạn", "after the due date")),
                            (
                                Month,
                                new("một ngày cố định trong tháng, sau hạn", "on a set day of the month, when overdue")
                            )
                        ),
                    },
                    new("amount", FieldType.Number, new("Số ngày, hoặc ngày trong tháng", "Days, or day of the month"))
                    {
                        Whole = true,
                        Min = 1,
                        Max = 366,
                        RequiredWhen = WhenChosen("when", Before, After, Month),
                        Help = new("Để trống khi nhắc đúng ngày đến hạn.", "Leave empty to send it on the due date."),
                    },
                    new("unit", FieldType.Choice, new("Tính bằng", "Unit"))
                    {
                        Required = true,
                        Options = DurationForm.Units,
                    },
                    new("to", FieldType.MultiChoice, new("Nhắc", "To"))
                    {
                        Required = true,
                        Options = RecipientOptions(current, context),
                    },
                    new(
                        "every",
                        FieldType.Number,
                        new("Sau đó nhắc lại mỗi chừng này ngày làm việc", "Repeat interval (working days)")
                    )
                    {
                        Whole = true,
                        Min = 1,
                        Max = 250,
                    },
                    new("channel", FieldType.Choice, new("Nhắc lại bằng", "Repeat as"))
                    {
                        RequiredWhen = new Definitions.Compare(
                            new Definitions.PathTerm("every"),
                            Definitions.Operator.IsNotEmpty,
                            null
                        ),
                        Options = Options(
                            ("digest", new("một dòng trong thư sáng", "an item in the morning email")),
                            ("mail", new("thư riêng", "a separate email"))
                        ),
                    },
                ],
            },
        ];

    private static ImmutableArray<FieldOption> RecipientOptions(
        ReminderScheduleRule? current,
        RuleFormContext context
    ) =>
        [
            .. new[] { "handler", "head", Roles.Helper }.Select(who => new FieldOption(
                who,
                RuleWords.RecipientLabel(who, context.Roles)
            )),
            .. RuleWords.PostOptions(
                context,
                current
                    ?.Ladder.Rungs.SelectMany(reminder => reminder.To)
                    .Where(who => who.Contains('@', StringComparison.Ordinal))
                    ?? []
            ),
        ];

    protected override JsonObject Fill(ReminderScheduleRule current) =>
        new()
        {
            ["rungs"] = new JsonArray([
                .. current.Ladder.Rungs.Select(reminder => new JsonObject
                {
                    ["when"] = reminder.OnDay is not null
                        ? Month
                        : reminder.Offset switch
                        {
                            < 0 => Before,
                            0 => On,
                            > 0 => After,
                        },
                    ["amount"] = reminder.OnDay ?? (reminder.Offset == 0 ? null : Math.Abs(reminder.Offset)),
                    ["unit"] = DurationForm.NameOf(reminder.Unit),
                    ["to"] = new JsonArray([.. reminder.To.Select(who => JsonValue.Create(who))]),
                    ["every"] = reminder.Again?.Every.Amount,
                    ["channel"] = reminder.Again?.Channel,
                }),
            ]),
        };

    protected override ReminderScheduleRule Read(RuleFormValues typed, ReminderScheduleRule? current) =>
        new(new(current?.Ladder.Id ?? "", [.. typed.Rows("rungs").Select(row => ReadReminder(row, current))]));

    private static ScheduledReminder ReadReminder(RuleFormValues row, ReminderScheduleRule? current)
    {
        var when = row.TextOf("when");
        var amount = row.WholeNumber("amount");
        if (when == Month && amount > 31)
            throw row.ErrorAt(
                "amount",
                "Ngày trong tháng là từ 1 đến 31.",
                "The day of the month must be between 1 and 31."
            );
        var offset = when switch
        {
            Before => -amount,
            After => amount,
            Month => current?.Ladder.Rungs.FirstOrDefault(reminder => reminder.OnDay == amount)?.Offset ?? 1,
            _ => 0,
        };
        return new(
            offset,
            DurationForm.UnitOf(row.TextOf("unit")),
            row.TextsOf("to"),
            row.Has("every")
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $"{row.WholeNumber("every")} working-days {row.TextOf("channel")}"
                )
                : null
        )
        {
            OnDay = when == Month ? amount : null,
        };
    }
}
