using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Deadlines;

/// <summary>A preview of when a deadline would fall, shown in the designer.</summary>
/// <param name="Due">null: a value that is needed to compute the day is missing</param>
/// <param name="Asks">the paths of the case on which the due date depends; the user may give values for them</param>
public sealed record SampleDeadline(
    DateOnly? Due,
    Text Explanation,
    ImmutableArray<(DateOnly On, ScheduledReminder Rung)> Reminders,
    ImmutableArray<string> Asks
)
{
    /// <param name="deadline">the deadline as it is configured, possibly incomplete</param>
    /// <param name="start">the sample date, used for the opening of the step and for every date that is not
    /// given</param>
    /// <param name="given">values by their paths</param>
    public static (SampleDeadline? Tried, Refusal? Refusal) Compute(
        JsonElement deadline,
        DateOnly start,
        ImmutableSortedDictionary<string, JsonElement> given,
        RuleBook rules,
        WorkingCalendar calendar,
        string? province
    )
    {
        var problems = new List<DefinitionProblem>();
        var settings = DeadlineReader.Read(new Source(deadline, "deadline", problems));
        if (settings is null || settings is { Rule: null, Due: null, Lasts.IsEmpty: true })
            return (
                null,
                problems is [var first, ..] ? Refusal.ForField("lasts", "invalid", first.Sentence) : UnknownRule
            );
        var values = new PreviewValues(start, given, rules, calendar, province);
        var inputPaths = (settings.Due ?? settings.From)
            ?.References.Where(reference => !reference.IsRule && !PreviewValues.IsKnown(reference.Name))
            .Select(reference => reference.Name)
            .Distinct()
            .ToImmutableArray()
            ?? [];
        DateOnly? due = null;
        var explanation = MissingValues;
        if (settings.Due is { } term)
        {
            if (term.Evaluate(values).Day is { } day)
                (due, explanation) = (day, new Text($"Hạn cố định {day.Print()}", $"Fixed date: {day.Print()}"));
        }
        else if ((settings.From is null ? start : settings.From.Evaluate(values).Day) is { } from)
        {
            if (LengthOf(settings, from, values, rules, province) is not { } length)
                return (null, UnknownRule);
            var counted = DeadlineArithmetic.Explain(from, length, calendar);
            (due, explanation) = (counted.Due, new Text(counted.Vi, counted.En));
        }
        if (
            settings.Ladder is { } id
            && !(rules.TryAt(id, start, out var preset, province) && preset.Content is ReminderScheduleRule)
        )
            return (
                null,
                Refusal.ForField(
                    "ladder",
                    "unknown-rule",
                    new("Không có mốc nhắc này.", "Reminder schedule not found.")
                )
            );
        var schedule = settings.Plan.Find(rules, start, province);
        return (
            new SampleDeadline(
                due,
                explanation,
                due is { } end && schedule is not null ? [.. schedule.ListInOrder(end, calendar)] : [],
                inputPaths
            ),
            null
        );
    }

    private static readonly Text MissingValues = new(
        "Nhập các giá trị còn thiếu để xem ngày đến hạn.",
        "Fill in the missing values to see the due date."
    );

    private static readonly Refusal UnknownRule = Refusal.ForField(
        "rule",
        "unknown-rule",
        new("Không có quy định về thời hạn này vào ngày đó.", "This deadline rule is not in force on that date.")
    );

    /// <summary>
    /// Returns the deadline's length. If no length applies to the sample values, returns the default one.
    /// </summary>
    private static Duration? LengthOf(
        StepDeadline settings,
        DateOnly from,
        IValues values,
        RuleBook rules,
        string? province
    ) =>
        settings.Rule is { } rule
            ? rules.TryAt(rule, from, out var value, province) && value.Content is DurationRule limit
                ? limit.Duration
                : null
            : settings.LengthFor(values) ?? settings.Lasts[^1].Length;

    /// <summary>The given values, with the sample date for every other date.</summary>
    private sealed record PreviewValues(
        DateOnly Start,
        ImmutableSortedDictionary<string, JsonElement> Given,
        RuleBook Rules,
        WorkingCalendar Calendar,
        string? Province
    ) : IValues
    {
        /// <summary>Whether the path needs no input: it is a literal date or "today".</summary>
        public static bool IsKnown(string path) => path == "today" || Value.Of(path).Day is not null;

        public Value GetValue(string path) =>
            Given.TryGetValue(path, out var value) ? Value.From(value) : Value.Of(Value.Of(path).Day ?? Start);

        public Value Rule(string id) =>
            Rules.TryAt(id, Start, out var rule, Province) ? CaseValues.ToValue(rule) : Value.Empty;

        public DateOnly AddWorkingDays(DateOnly from, int days) => Calendar.AddWorkingDays(from, days);

        public DateOnly LastWorkingDayOnOrBefore(DateOnly day) => Calendar.LastWorkingDayOnOrBefore(day);

        public IValues InRow(ObjectValue row) => this;
    }
}
