using System.Text.Json.Serialization;

namespace Procedures.Deadlines;

/// <summary>One reminder of a schedule: its distance from the due date, and its recipients.</summary>
/// <param name="Offset">negative before the due date, zero on it, positive after</param>
/// <param name="To">
/// "handler" (who has the work item), "head" (head or secretary of the handling body), a case person ("helper", or a path such as
/// "subject.person"), or role@place ("organisation-officer@above")
/// </param>
/// <param name="Repeat">how the reminder repeats; "5 working-days digest" means every five working days, as a line of
/// the digest</param>
public sealed record ScheduledReminder(int Offset, DeadlineUnit Unit, ImmutableArray<string> To, string? Repeat = null)
{
    /// <summary>
    /// A day of the month that replaces the offset. The reminder falls on the first such day after the due date.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? OnDay { get; init; }

    /// <summary>
    /// A custom message, with merge fields. It is sent only if the schedule is defined in the workflow, not in a
    /// preset.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Text? Note { get; init; }

    internal const string Handler = "handler",
        Head = "head";

    internal bool IsSameAs(ScheduledReminder other) =>
        this with { To = other.To } == other && To.SequenceEqual(other.To);

    /// <summary>The parsed <see cref="Repeat"/>; null if the reminder is sent only once.</summary>
    /// <exception cref="FormatException">The text is not "amount unit channel".</exception>
    [JsonIgnore]
    public ReminderRepeat? Again => Repeat is null ? null : ReminderRepeat.Parse(Repeat);
}

/// <summary>How a reminder repeats until the step is done.</summary>
/// <param name="Channel">"digest" (a line of the morning digest) or "mail"</param>
public sealed record ReminderRepeat(Duration Every, string Channel)
{
    internal static ReminderRepeat Parse(string text) =>
        TryParse(text)
        ?? throw new FormatException(
            $"a repeating reminder must be written as \"5 working-days digest\", not \"{text}\""
        );

    internal static ReminderRepeat? TryParse(string text)
    {
        var words = text.Split(' ');
        if (
            words.Length == 3
            && int.TryParse(words[0], NumberStyles.None, CultureInfo.InvariantCulture, out var amount)
            && amount > 0
            && words[1] is "working-days" or "days"
            && words[2] is "digest" or "mail"
        )
            return new(new(amount, words[1] == "days" ? DeadlineUnit.Days : DeadlineUnit.WorkingDays), words[2]);
        return null;
    }
}

/// <summary>
/// A reminder schedule: the reminders before and after a deadline. A rule value (ladder.statutory, ladder.internal, ladder.recognition);
/// its dates are computed from the due date.
/// </summary>
public sealed record ReminderSchedule(string Id, ImmutableArray<ScheduledReminder> Rungs)
{
    /// <summary>
    /// Creates a schedule that reminds the assignee the given numbers of working days before (negative) or after the
    /// due date.
    /// </summary>
    public static ReminderSchedule Create(ImmutableArray<int> workingDays) =>
        new("", [.. workingDays.Select(day => new ScheduledReminder(day, DeadlineUnit.WorkingDays, ["handler"]))]);

    /// <summary>
    /// Returns the day on which each reminder is sent, in the schedule's order, including days in the past. Nothing is
    /// sent
    /// on a day off. A reminder on or before the due date moves to the previous working day. A later reminder moves to
    /// the
    /// next working
    /// day, so that it never reports lateness too early.
    /// </summary>
    public IEnumerable<(DateOnly On, ScheduledReminder Rung)> Reminders(DateOnly due, WorkingCalendar calendar)
    {
        foreach (var scheduled in Rungs)
        {
            var day = scheduled.OnDay is { } dayOfMonth
                ? FirstAfter(due, dayOfMonth)
                : DeadlineArithmetic.Due(due, new(scheduled.Offset, scheduled.Unit), calendar);
            yield return (
                scheduled.Offset > 0 ? calendar.FirstWorkingDayOnOrAfter(day) : calendar.LastWorkingDayOnOrBefore(day),
                scheduled
            );
        }
    }

    /// <summary>
    /// The reminders in the order in which they are sent. On one day, those with a custom message come last.
    /// </summary>
    internal IEnumerable<(DateOnly On, ScheduledReminder Rung)> ListInOrder(DateOnly due, WorkingCalendar calendar) =>
        Reminders(due, calendar).OrderBy(reminder => (reminder.On, reminder.Rung.Note is not null));

    /// <summary>Returns the first such day of a month after the due date. In a month that is too short, the last day is used.</summary>
    private static DateOnly FirstAfter(DateOnly due, int dayOfMonth)
    {
        var day = DayIn(due);
        return day > due ? day : DayIn(due.AddMonths(1));

        DateOnly DayIn(DateOnly month) =>
            new(month.Year, month.Month, Math.Min(dayOfMonth, DateTime.DaysInMonth(month.Year, month.Month)));
    }
}
