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
                new("lasts", ListOf(Length), "A length that the office chooses itself."),
                new("when", ListOf(ChosenStart), "Chooses the day to count from."),
                new("remind", ListOf(ANumber), "Working days before (negative) or after the due day."),
                .. Shared,
            ])
        );

    public static ObjectShape ASpan =>
        Closed([
            .. IdAndLabel,
            new("startsAt", AText, "The step whose completion starts it. Default: it starts with the case."),
            new("until", Texts, "The steps, or step.outcome, that end it."),
            new("who", Assignees, "Who answers for it."),
            new("extension", AText, "The rule for extending it."),
            new("extendedBy", Assignees, "Who may extend it."),
            new("watch", AFlag, "It only sends reminders. Nothing is ever late."),
            new("without", Texts, "Steps off the usual path, whose deadlines are not added up."),
            .. Shared,
        ]);

    public static Shape RowReminders =>
        field ??= new NamedShape("reminders", () =>
            ListOf(
                Closed(
                    Required("id", AText, "Names the reminder."),
                    Required("rows", AText, "The path to the rows that wait for an answer."),
                    Required("from", AText, "The column with the day to count from."),
                    Required("rule", AText, "The rule that says how long to wait."),
                    Required("answers", AText, "The rows with the answers."),
                    Required("key", AText, "The column of an answer that names its row."),
                    Required("answered", AText, "The column with the day of the answer."),
                    new("to", Assignees, "The recipients."),
                    new("mail", AMail, "The email.")
                )
            )
        );

    private static ImmutableArray<Property> Shared =>
        [
            new("rule", AText, "The rule that gives the length."),
            new("from", ATerm, "The day to count from."),
            new("due", ATerm, "A fixed due day."),
            new("statutory", AFlag, "A regulation sets the limit."),
            new("schedule", ListOf(Reminder), "Its own reminders."),
            new("ladder", AText, "The rule that lists its reminders."),
            new("breachReason", AText, "A field that becomes required when the due day was missed."),
        ];

    private static ValueShape Unit =>
        OneOf(Enum.GetNames<DeadlineUnit>().Select(JsonNamingPolicy.KebabCaseLower.ConvertName));

    private static ObjectShape Length =>
        Closed(
            Required("amount", ANumber, "A whole number."),
            Required("unit", Unit, "What is counted."),
            new("when", ACondition, "This length applies only while the condition holds.")
        );

    private static ObjectShape ChosenStart =>
        Closed(new("when", ACondition, "When this start applies."), new("from", ATerm, "The day to count from."));

    private static ObjectShape Reminder =>
        Closed(
            new("offset", ANumber, "The distance before (negative) or after the due day."),
            new("unit", Unit, "Default: working-days."),
            new("to", Texts, "The recipients: handler, head, helper or post@place."),
            new("note", Words, "A sentence for the email."),
            new("onDay", ANumber, "The first such day of a month after the due day."),
            new("repeat", AText, "How often the digest lists the delay again: \"5 working-days digest\".")
        );
}
