using Procedures.Api.Storage.Mail;
using Procedures.Mails;
using Procedures.Steps;

namespace Procedures.Api.Application.Mail;

/// <summary>
/// The reminders of a deadline's ladder: some days before, on the day, and after it. They go to the assignees and their superiors.
/// </summary>
internal static class ReminderContent
{
    public static MailContent Of(ReminderMail reminder, MailSubject about)
    {
        var words = about.Words(MailKinds.Reminder);
        var stage = Stage.Of(reminder, about);
        if (about.IsHidden)
            return Hidden(reminder, about, words, stage);
        var step = about.NameOf(reminder.Of);
        var @case = about.Case;
        if (about.Definition?.Spans.FirstOrDefault(span => span.Id == reminder.Of) is { ComesByItself: true })
            return Day(reminder, about, step, words);
        var own = reminder.As == "handler" || about.WorkItemFor(reminder.Deadline) is not null;
        return new MailContent
        {
            Language = about.Language,
            Subject = words.Say(
                "subject",
                ("state", words.Say($"state{stage.Name}", ("count", stage.Days))),
                ("step", step),
                ("case", about.CaseName),
                ("number", @case.Number)
            ),
            Greeting = words.Say("greeting", ("name", about.Name)),
            Lead = words.Say(
                own || stage.DaysLate == 0 ? $"lead{stage.Name}" : "leadAbove",
                ("step", step),
                ("case", about.CaseName),
                ("organisation", about.Organisation),
                ("count", stage.Days),
                ("due", reminder.Due.InWords(about.Language))
            ),
            Lines = Lines(reminder, about, step, stage),
            Paragraphs = [.. WhatToDo(reminder, about, words, stage, own)],
            Button = about.Button(own ? about.WorkItemFor(reminder.Deadline) : null),
            Footer = words.Say("footer"),
        };
    }

    private static ImmutableArray<MailLine> Lines(ReminderMail reminder, MailSubject about, string step, Stage stage)
    {
        var deadline = about.Case.Deadlines.GetValueOrDefault(reminder.Deadline);
        var (statutory, rule) = Drawn(reminder.Of, about);
        var lines = ImmutableArray.CreateBuilder<MailLine>();
        lines.Add(new(about.Say("Việc", "Task"), step));
        lines.Add(new(about.Say("Về", "About"), about.CaseName));
        lines.Add(new(about.Say("Hồ sơ", "Case"), $"{about.Case.Number} · {about.ProcedureName}"));
        lines.Add(new(about.Say("Đơn vị", "Organisation"), about.Organisation));
        if (about.HandlersOf(reminder.Deadline) is { } handlers)
            lines.Add(new(about.Say("Người xử lý", "Handled by"), handlers));
        var explanation =
            deadline is { Explanation: { Vi.Length: > 0 } words } && deadline.Due == reminder.Due
                ? $" ({words.In(about.Language)})"
                : "";
        lines.Add(new(about.Say("Hạn", "Due"), reminder.Due.InWords(about.Language) + explanation));
        if (stage.DaysLate > 0)
            lines.Add(
                new(
                    about.Say("Đã quá hạn", "Late by"),
                    about.Say($"{stage.DaysLate} ngày làm việc", Days(stage.DaysLate))
                )
            );
        lines.Add(
            new(
                about.Say("Loại thời hạn", "Kind of deadline"),
                statutory ? about.Say("Pháp định", "Statutory") : about.Say("Nội bộ", "Internal")
            )
        );
        if (about.BasisOf(rule, deadline?.Start ?? reminder.Due) is { } basis)
            lines.Add(new(about.Say("Căn cứ", "Basis"), basis));
        return lines.ToImmutable();
    }

    private static IEnumerable<string> WhatToDo(
        ReminderMail reminder,
        MailSubject about,
        MailWords words,
        Stage stage,
        bool own
    )
    {
        if (reminder.Note is { } note)
            yield return note.In(about.Language);
        if (
            own
            && (about.Definition?.Nodes.GetValueOrDefault(reminder.Of) as HumanStep)?.Instructions?.In(about.Language)
                is { } instructions
        )
            yield return instructions;
        yield return words.Say(
            (own, stage.DaysLate > 0) switch
            {
                (true, false) => "askLeft",
                (true, true) => Drawn(reminder.Of, about).Statutory ? "askStatutory" : "askLate",
                (false, false) => "askAbove",
                (false, true) => "askAboveLate",
            }
        );
    }

    /// <summary>Writes the mail for a day that simply arrives, such as the end of a probation. Nobody can be late for it.</summary>
    private static MailContent Day(ReminderMail reminder, MailSubject about, string name, MailWords words) =>
        new()
        {
            Language = about.Language,
            Subject = words.Say(
                "daySubject",
                ("step", name),
                ("case", about.CaseName),
                ("due", reminder.Due.InWords(about.Language))
            ),
            Greeting = words.Say("greeting", ("name", about.Name)),
            Lead = words.Say(
                "dayLead",
                ("step", name),
                ("case", about.CaseName),
                ("due", reminder.Due.InWords(about.Language))
            ),
            Lines =
            [
                new(about.Say("Hồ sơ", "Case"), $"{about.Case.Number} · {about.ProcedureName}"),
                new(about.Say("Đơn vị", "Organisation"), about.Organisation),
            ],
            Button = about.Button(about.WorkItemFor(reminder.Deadline)),
            Footer = words.Say("footer"),
        };

    /// <summary>A need-to-know step: nothing but the number of the case and the day.</summary>
    private static MailContent Hidden(ReminderMail reminder, MailSubject about, MailWords words, Stage stage)
    {
        var name = about.NeutralNameOf(reminder.Of);
        return new MailContent
        {
            Language = about.Language,
            Subject = $"{words.Say($"state{stage.Name}", ("count", stage.Days))}: {name} ({about.Case.Number})",
            Greeting = words.Say("greeting", ("name", about.Name)),
            Lead = about.Say(
                "Đồng chí có một việc trong hồ sơ này. Nội dung chỉ xem được sau khi đăng nhập.",
                "You have a task in this case. What it is about can be read after signing in only."
            ),
            Lines =
            [
                new(about.Say("Hồ sơ", "Case"), about.Case.Number),
                new(about.Say("Hạn", "Due"), reminder.Due.InWords(about.Language)),
            ],
            Button = about.Button(about.WorkItemFor(reminder.Deadline)),
            Footer = words.Say("footer"),
        };
    }

    private static (bool Statutory, string? Rule) Drawn(string of, MailSubject about) =>
        about.Definition?.Nodes.GetValueOrDefault(of) is HumanStep { Deadline: { } deadline }
            ? (deadline.Statutory, deadline.Rule)
        : about.Definition?.Spans.FirstOrDefault(span => span.Id == of) is { } drawn ? (drawn.Statutory, drawn.Rule)
        : (false, null);

    private static string Days(int days) => days == 1 ? "1 working day" : $"{days} working days";

    /// <summary>The state of the deadline on the day of the mail.</summary>
    private sealed record Stage(int DaysLeft, int DaysLate, bool Today)
    {
        public static Stage Of(ReminderMail reminder, MailSubject about) =>
            new(
                Math.Max(0, reminder.DaysLeft),
                about.AsOf > reminder.Due ? Math.Max(1, -reminder.DaysLeft) : 0,
                about.AsOf == reminder.Due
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
