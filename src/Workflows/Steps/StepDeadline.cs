using Procedures.Deadlines;
using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>How long a step may take: a rule, or a length of the office's own, counted from a date; or a fixed date.</summary>
public sealed record StepDeadline(
    string? Rule,
    Term? From,
    ImmutableArray<ChosenStart> When,
    Term? Due,
    bool Statutory,
    string? Ladder,
    string? BreachReason
)
{
    /// <summary>
    /// Used instead of a rule: the first length whose condition holds when the step opens. If none holds, the step has no deadline.
    /// </summary>
    public ImmutableArray<ChosenLength> Lasts { get; init; } = [];

    /// <summary>
    /// Used instead of a preset reminder schedule: the days on which the handler is reminded, in order, as working days before (negative)
    /// or after the due date.
    /// </summary>
    public ImmutableArray<int>? Remind { get; init; }

    /// <summary>The step's own reminder rows, used instead of a preset reminder schedule and of <see cref="Remind"/>.</summary>
    public ImmutableArray<ScheduledReminder>? Schedule { get; init; }

    internal ReminderPlan Plan => new(Schedule, Remind, Ladder);

    internal DateOnly? StartFor(IValues values) =>
        (When.FirstOrDefault(start => start.When.Holds(values))?.From ?? From)?.Evaluate(values).Day;

    internal Duration? LengthFor(IValues values) =>
        Lasts.FirstOrDefault(length => length.When?.Holds(values) != false)?.Length;
}

public sealed record ChosenStart(Condition When, Term From);

/// <param name="When">null: always</param>
public sealed record ChosenLength(Condition? When, Duration Length);

/// <summary>
/// Sends one email for each row that has no answer in the saved form, when the rule's time has passed since the row's date.
/// </summary>
public sealed record RowReminder(
    string Id,
    string Rows,
    string From,
    string Rule,
    string Answers,
    string Key,
    string Answered,
    ImmutableArray<Who> To,
    Text? Subject,
    Text? Body
);
