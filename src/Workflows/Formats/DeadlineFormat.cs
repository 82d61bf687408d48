using Procedures.Deadlines;
using static Procedures.Formats.Shapes;
using static Procedures.Formats.StepFormat;
using static Procedures.Formats.TermFormat;

namespace Procedures.Formats;

/// <summary>The shapes of deadlines and reminders. See docs/reference/format/deadlines.md.</summary>
internal static class DeadlineFormat
{
    public static Shape ADeadline =>
        field ??= new NamedShape("deadline", () =>
            Closed([
                new("lasts", ListOf(Length), "A custom duration."),
                new("when", ListOf(ChosenStart), "Conditional start dates."),
                new("remind", ListOf(ANumber), "Working days before (negative) or after the due date."),
                .. Shared,
            ])
        );

    public static ObjectShape ASpan =>
        Closed([
            .. IdAndLabel,
            new("startsAt", AText, "The step whose completion starts it. Default: it starts with the case."),
            new("until", Texts, "The steps, or step.outcome, that end it."),
            new("who", Assignees, "Who is responsible for it."),
            new("extension", AText, "The rule for extending it."),
            new("extendedBy", Assignees, "Who may extend it."),
            new("watch", AFlag, "Sends reminders only, and never becomes overdue."),
            new("without", Texts, "Steps off the usual path, whose deadlines are not added up."),
            .. Shared,
        ]);

    public static Shape RowReminders =>
        field ??= new NamedShape("reminders", () =>
            ListOf(
                Closed(
                    Required("id", AText, "The id of the reminder."),
                    Required("rows", AText, "The path to the rows that wait for an answer."),
                    Required("from", AText, "The column with the start date."),
                    Required("rule", AText, "The rule that says how long to wait."),
                    Required("answers", AText, "The rows with the answers."),
                    Required("key", AText, "The response column that identifies the request."),
                    Required("answered", AText, "The column with the response date."),
                    new("to", Assignees, "The recipients."),
                    new("mail", AMail, "The email.")
                )
            )
        );

    private static ImmutableArray<Property> Shared =>
        [
            new("rule", AText, "The rule that sets the duration."),
            new("from", ATerm, "The start date."),
            new("due", ATerm, "A fixed due date."),
            new("statutory", AFlag, "A regulation sets the limit."),
            new("schedule", ListOf(Reminder), "Custom reminders."),
            new("ladder", AText, "The rule that lists its reminders."),
            new("breachReason", AText, "A field that becomes required once the task is overdue."),
        ];

    private static ValueShape Unit =>
        OneOf(Enum.GetNames<DeadlineUnit>().Select(JsonNamingPolicy.KebabCaseLower.ConvertName));

    private static ObjectShape Length =>
        Closed(
            Required("amount", ANumber, "A whole number."),
            Required("unit", Unit, "The unit of time."),
            new("when", ACondition, "This duration applies only if the condition is met.")
        );

    private static ObjectShape ChosenStart =>
        Closed(new("when", ACondition, "When this start applies."), new("from", ATerm, "The start date."));

    private static ObjectShape Reminder =>
        Closed(
            new("offset", ANumber, "The offset before (negative) or after the due date."),
            new("unit", Unit, "Default: working-days."),
            new("to", Texts, "The recipients: handler, head, helper or post@place."),
            new("note", LocalizedText, "A message to include in the email."),
            new("onDay", ANumber, "The next occurrence of this day of the month after the due date."),
            new("repeat", AText, "How often the digest lists the delay again: \"5 working-days digest\".")
        );
}
