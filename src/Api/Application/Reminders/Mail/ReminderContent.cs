using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Mails;
using Procedures.Steps;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>
/// The reminders of a deadline's reminder schedule: some days before, on the day, and after it. They go to the
/// assignees and their superiors.
/// </summary>
internal static class ReminderContent
{
    public static MailContent Compose(ReminderMail reminder, MailContext context)
    {
        var words = context.Words(MailKinds.Reminder);
        var stage = Stage.Determine(reminder, context);
        if (context.IsRestricted)
            return ForRestrictedStep(reminder, context, words, stage);
        var step = context.NameOf(reminder.Of);
        var @case = context.Case;
        if (context.Definition?.Spans.FirstOrDefault(span => span.Id == reminder.Of) is { ComesByItself: true })
            return ForWatchedDate(reminder, context, step, words);
        var isAssignee = reminder.As == "handler" || context.WorkItemFor(reminder.Deadline) is not null;
        var lead = words.Format(
            isAssignee || stage.DaysLate == 0 ? $"lead{stage.Name}" : "leadAbove",
            ("step", step),
            ("case", context.CaseName),
            ("organisation", context.Organisation),
            ("count", stage.Days),
            ("due", reminder.Due.Describe(context.Language))
        );
        // an office may reword the lead, so the table has whatever the lead does not say
        var lines = Lines(reminder, context, step, stage, isAssignee);
        return new MailContent
        {
            Language = context.Language,
            Subject = words.Format(
                "subject",
                ("state", words.Format($"state{stage.Name}", ("count", stage.Days))),
                ("step", step),
                ("case", context.CaseName),
                ("number", @case.Number)
            ),
            Greeting = words.Format("greeting", ("name", context.Name)),
            Lead = lead,
            Lines = lines.RemoveAll(line => lead.Contains(line.Value, StringComparison.Ordinal)),
            Paragraphs = [.. WhatToDo(reminder, context, words, stage, isAssignee)],
            Button = context.Button(isAssignee ? context.WorkItemFor(reminder.Deadline) : null),
            Footer = words.Format("footer"),
        };
    }

    private static ImmutableArray<MailLine> Lines(
        ReminderMail reminder,
        MailContext context,
        string step,
        Stage stage,
        bool isAssignee
    )
    {
        var deadline = context.Case.Deadlines.GetValueOrDefault(reminder.Deadline);
        var (statutory, rule) = DeadlineRuleOf(reminder.Of, context);
        var lines = ImmutableArray.CreateBuilder<MailLine>();
        lines.Add(new(context.Say("Việc", "Task"), step));
        lines.Add(new(context.Say("Về", "Subject"), context.CaseName));
        lines.Add(new(context.Say("Hồ sơ", "Case"), $"{context.Case.Number} · {context.ProcedureName}"));
        lines.Add(new(context.Say("Đơn vị", "Organisation"), context.Organisation));
        var isOnlyAssignee =
            isAssignee && context.Case.WorkItems.GetValueOrDefault(deadline?.WorkItem ?? 0)?.Assignees.Length == 1;
        if (!isOnlyAssignee && context.AssigneeNamesFor(reminder.Deadline) is { } assigneeNames)
            lines.Add(new(context.Say("Người xử lý", "Assignee"), assigneeNames));
        var explanation =
            deadline is { Explanation: { Vi.Length: > 0 } words } && deadline.Due == reminder.Due
                ? $" ({words.In(context.Language)})"
                : "";
        lines.Add(new(context.Say("Hạn", "Due"), reminder.Due.Describe(context.Language) + explanation));
        if (stage.DaysLate > 0)
            lines.Add(
                new(
                    context.Say("Đã quá hạn", "Overdue by"),
                    context.Say($"{stage.DaysLate} ngày làm việc", Plural.Format(stage.DaysLate, "working day"))
                )
            );
        lines.Add(
            new(
                context.Say("Loại thời hạn", "Deadline type"),
                statutory ? context.Say("Pháp định", "Statutory") : context.Say("Nội bộ", "Internal")
            )
        );
        if (context.BasisOf(rule, deadline?.Start ?? reminder.Due) is { } basis)
            lines.Add(new(context.Say("Căn cứ", "Legal basis"), basis));
        return lines.ToImmutable();
    }

    private static IEnumerable<string> WhatToDo(
        ReminderMail reminder,
        MailContext context,
        MailWords words,
        Stage stage,
        bool isAssignee
    )
    {
        if (reminder.Note is { } note)
            yield return note.In(context.Language);
        if (
            isAssignee
            && (context.Definition?.Nodes.GetValueOrDefault(reminder.Of) as HumanStep)?.Instructions?.In(
                context.Language
            )
                is { } instructions
        )
            yield return instructions;
        yield return words.Format(
            (isAssignee, stage.DaysLate > 0) switch
            {
                (true, false) => "askLeft",
                (true, true) => DeadlineRuleOf(reminder.Of, context).Statutory ? "askStatutory" : "askLate",
                (false, false) => "askAbove",
                (false, true) => "askAboveLate",
            }
        );
    }

    /// <summary>Writes the email for a day that simply arrives, such as the end of a probation. Nobody can be late for it.</summary>
    private static MailContent ForWatchedDate(ReminderMail reminder, MailContext context, string name, MailWords words)
    {
        var due = reminder.Due.Describe(context.Language);
        return new()
        {
            Language = context.Language,
            Subject = words.Format("daySubject", ("step", name), ("case", context.CaseName), ("due", due)),
            Greeting = words.Format("greeting", ("name", context.Name)),
            Lead = words.Format("dayLead", ("step", name), ("case", context.CaseName), ("due", due)),
            Lines =
            [
                new(context.Say("Hồ sơ", "Case"), $"{context.Case.Number} · {context.ProcedureName}"),
                new(context.Say("Đơn vị", "Organisation"), context.Organisation),
            ],
            Button = context.Button(context.WorkItemFor(reminder.Deadline)),
            Footer = words.Format("footer"),
        };
    }

    /// <summary>
    /// For a restricted step, the email shows only a neutral step name, the case number and the due date.
    /// </summary>
    private static MailContent ForRestrictedStep(
        ReminderMail reminder,
        MailContext context,
        MailWords words,
        Stage stage
    )
    {
        var name = context.NeutralNameOf(reminder.Of);
        return new MailContent
        {
            Language = context.Language,
            Subject = $"{words.Format($"state{stage.Name}", ("count", stage.Days))}: {name} ({context.Case.Number})",
            Greeting = words.Format("greeting", ("name", context.Name)),
            Lead = context.Say(
                "Đồng chí có một việc trong hồ sơ này. Nội dung chỉ xem được sau khi đăng nhập.",
                "You have a task in this case. Sign in to see the details."
            ),
            Lines =
            [
                new(context.Say("Hồ sơ", "Case"), context.Case.Number),
                new(context.Say("Hạn", "Due"), reminder.Due.Describe(context.Language)),
            ],
            Button = context.Button(context.WorkItemFor(reminder.Deadline)),
            Footer = words.Format("footer"),
        };
    }

    private static (bool Statutory, string? Rule) DeadlineRuleOf(string stepOrSpan, MailContext context) =>
        context.Definition?.Nodes.GetValueOrDefault(stepOrSpan) is HumanStep { Deadline: { } deadline }
            ? (deadline.Statutory, deadline.Rule)
        : context.Definition?.Spans.FirstOrDefault(span => span.Id == stepOrSpan) is { } foundSpan
            ? (foundSpan.Statutory, foundSpan.Rule)
        : (false, null);

    /// <summary>The state of the deadline on the day of the email.</summary>
    private sealed record Stage(int DaysLeft, int DaysLate, bool Today)
    {
        public static Stage Determine(ReminderMail reminder, MailContext context) =>
            new(
                Math.Max(0, reminder.DaysLeft),
                context.AsOf > reminder.Due ? Math.Max(1, -reminder.DaysLeft) : 0,
                context.AsOf == reminder.Due
            );

        public int Days => DaysLate > 0 ? DaysLate : DaysLeft;

        /// <summary>The suffix of the names of this stage's texts, as in "leadLate".</summary>
        public string Name =>
            DaysLate > 0 ? "Late"
            : Today ? "Today"
            : DaysLeft > 0 ? "Left"
            : "DayOff";
    }
}
