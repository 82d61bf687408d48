using Procedures.Deadlines;
using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>Reads how long a step may take.</summary>
internal static class DeadlineReader
{
    /// <summary>Longer than any deadline that an office sets, and short enough that the due date is always a valid date.</summary>
    private const int MaxAmount = 1000,
        MaxReminders = 12;

    private const int MaxNoteLength = 1000;

    public static StepDeadline? Read(Source source)
    {
        if (!source.IsObject)
            return null;
        var starts = source["when"]
            .Items.Select(item =>
                item["when"].Condition is { } when && item["from"].Term is { } from ? new ChosenStart(when, from) : null
            )
            .OfType<ChosenStart>();
        var rule = source["rule"].Text is { Length: > 0 } named ? named : null;
        var deadline = new StepDeadline(
            rule,
            source["from"].Term,
            [.. starts],
            source["due"].Term,
            source["statutory"].Flag,
            source["ladder"].Text is { Length: > 0 } schedule ? schedule : null,
            source["breachReason"].Text
        )
        {
            Lasts = [.. source["lasts"].Items.Select(ReadLength).OfType<ChosenLength>()],
            Remind = ReadReminderOffsets(source["remind"]),
            Schedule = ReadSchedule(source["schedule"]),
        };
        if (deadline is { Rule: null, Due: null } && !source["lasts"].Items.Any())
            source.ReportError(
                "Thời hạn chưa có độ dài: nhập số ngày, chọn một quy định hoặc đặt một ngày.",
                "The deadline has no duration. Enter a number of days, choose a rule or set a date."
            );
        if (!source["lasts"].IsNothing && deadline is not { Rule: null, Due: null })
            source["lasts"]
                .ReportError("Thời hạn có hai độ dài; chỉ giữ một.", "The deadline has two durations. Remove one.");
        return deadline;
    }

    private static ChosenLength? ReadLength(Source source)
    {
        if (source["amount"].Whole is not (> 0 and <= MaxAmount and var amount))
        {
            source["amount"]
                .ReportError(
                    $"Độ dài là số nguyên từ 1 đến {MaxAmount}.",
                    $"The duration must be a whole number from 1 to {MaxAmount}."
                );
            return null;
        }
        return ReadUnit(source["unit"]) is { } unit
            ? new ChosenLength(source["when"].Condition, new Duration(amount, unit))
            : null;
    }

    private static DeadlineUnit? ReadUnit(Source source)
    {
        var name = source.Text;
        foreach (var known in Enum.GetValues<DeadlineUnit>())
            if (known.ToId() == name)
                return known;
        source.ReportError(
            "Chọn đơn vị: ngày làm việc, ngày, tháng hoặc năm.",
            "Choose the unit: working days, days, months or years."
        );
        return null;
    }

    /// <summary>Reads reminder rows in the order of the file. An invalid row keeps its index, so that checks can point at the others.</summary>
    public static ImmutableArray<ScheduledReminder>? ReadSchedule(Source source)
    {
        if (source.IsNothing)
            return null;
        if (source.Items.Count() > MaxReminders)
            source.ReportError(
                $"Một thời hạn có nhiều nhất {MaxReminders} lần nhắc.",
                $"A deadline can have up to {MaxReminders} reminders."
            );
        return [.. source.Items.Take(MaxReminders).Select(ReadReminder)];
    }

    private static ScheduledReminder ReadReminder(Source source)
    {
        var unit = source["unit"].IsNothing ? null : ReadUnit(source["unit"]);
        return new(
            ReadOffset(source["offset"]),
            unit ?? DeadlineUnit.WorkingDays,
            source["to"].Texts,
            ReadRepeat(source["repeat"])
        )
        {
            OnDay = ReadDayOfMonth(source["onDay"]),
            Note = ReadNote(source["note"]),
        };
    }

    private static int ReadOffset(Source source)
    {
        if (source.Whole is >= -MaxAmount and <= MaxAmount and var offset)
            return offset;
        source.ReportError(
            $"Nhập số ngày nhắc trước hoặc sau hạn: số nguyên, không quá {MaxAmount}.",
            $"Enter the number of days before or after the due date, as a whole number up to {MaxAmount}."
        );
        return 0;
    }

    private static int? ReadDayOfMonth(Source source)
    {
        if (source.IsNothing || source.Whole is >= 1 and <= 31)
            return source.Whole;
        source.ReportError("Ngày trong tháng là số từ 1 đến 31.", "The day of the month must be between 1 and 31.");
        return null;
    }

    private static string? ReadRepeat(Source source)
    {
        var text = source.Text;
        if (text is null || ReminderRepeat.TryParse(text) is { Every.Amount: <= MaxAmount })
            return text;
        source.ReportError(
            "Cách nhắc lại không đọc được.",
            "Enter the repeat interval in the format “5 working-days digest”."
        );
        return null;
    }

    /// <summary>Reads a reminder's message. If it is typed in only one language, that text is used for both.</summary>
    private static Text? ReadNote(Source source)
    {
        var vietnamese = (source.IsObject ? source["vi"] : source).Text?.Trim() ?? "";
        var english = source["en"].Text?.Trim() ?? "";
        if (Math.Max(vietnamese.Length, english.Length) > MaxNoteLength)
            source.ReportError(
                $"Lời nhắc dài quá {MaxNoteLength} ký tự.",
                $"The message must be {Numbers.Format(MaxNoteLength).En} characters or fewer."
            );
        if (vietnamese.Length == 0)
            return english.Length == 0 ? null : new Text(english);
        return new Text(vietnamese, english.Length == 0 ? null : english);
    }

    private static ImmutableArray<int>? ReadReminderOffsets(Source source)
    {
        if (source.IsNothing)
            return null;
        ImmutableArray<int?> offsets = [.. source.Items.Select(day => day.Whole)];
        if (offsets.Length <= MaxReminders && offsets.All(day => day is >= -MaxAmount and <= MaxAmount))
            return [.. offsets.OfType<int>().Distinct().Order()];
        source.ReportError(
            $"Ngày nhắc là số ngày làm việc trước hoặc sau hạn, nhiều nhất {MaxReminders} lần.",
            $"Enter up to {MaxReminders} reminders, as working days before or after the due date."
        );
        return null;
    }
}
