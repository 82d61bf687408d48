using Procedures.Deadlines;
using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>Reads how long a step may take.</summary>
internal static class DeadlineReading
{
    /// <summary>Longer than any deadline that an office sets, and short enough that the due day is always a valid date.</summary>
    private const int Longest = 1000,
        MostReminders = 12;

    public static StepDeadline? Read(Source source)
    {
        if (!source.IsObject)
            return null;
        var chosen = source["when"]
            .Items.Select(each =>
                each["when"].Condition is { } when && each["from"].Term is { } from ? new ChosenStart(when, from) : null
            )
            .OfType<ChosenStart>();
        var rule = source["rule"].Text is { Length: > 0 } named ? named : null;
        var deadline = new StepDeadline(
            rule,
            source["from"].Term,
            [.. chosen],
            source["due"].Term,
            source["statutory"].Flag,
            source["ladder"].Text is { Length: > 0 } ladder ? ladder : null,
            source["breachReason"].Text
        )
        {
            Lasts = [.. source["lasts"].Items.Select(Length).OfType<ChosenLength>()],
            Remind = Days(source["remind"]),
        };
        if (deadline is { Rule: null, Due: null } && !source["lasts"].Items.Any())
            source.Error(
                "Thời hạn chưa có độ dài: nhập số ngày, chọn một quy định hoặc đặt một ngày.",
                "The deadline has no length: type a number of days, choose a rule or set a day."
            );
        if (!source["lasts"].IsNothing && deadline is not { Rule: null, Due: null })
            source["lasts"].Error("Thời hạn có hai độ dài; chỉ giữ một.", "The deadline has two lengths; keep one.");
        return deadline;
    }

    private static ChosenLength? Length(Source source)
    {
        var unit = source["unit"].Text;
        if (source["amount"].Whole is not (> 0 and <= Longest and var amount))
        {
            source["amount"]
                .Error(
                    $"Độ dài là số nguyên từ 1 đến {Longest}.",
                    $"The length is a whole number from 1 to {Longest}."
                );
            return null;
        }
        foreach (var known in Enum.GetValues<DeadlineUnit>())
            if (JsonNamingPolicy.KebabCaseLower.ConvertName(known.ToString()) == unit)
                return new ChosenLength(source["when"].Condition, new Duration(amount, known));
        source["unit"]
            .Error(
                "Chọn đơn vị: ngày làm việc, ngày, tháng hoặc năm.",
                "Choose the unit: working days, days, months or years."
            );
        return null;
    }

    private static ImmutableArray<int>? Days(Source source)
    {
        if (source.IsNothing)
            return null;
        ImmutableArray<int?> given = [.. source.Items.Select(day => day.Whole)];
        if (given.Length <= MostReminders && given.All(day => day is >= -Longest and <= Longest))
            return [.. given.OfType<int>().Distinct().Order()];
        source.Error(
            $"Ngày nhắc là số ngày làm việc trước hoặc sau hạn, nhiều nhất {MostReminders} lần.",
            $"Reminders are working days before or after the due day, {MostReminders} at most."
        );
        return null;
    }
}
