using System.Collections.Immutable;
using Procedures.Deadlines;
using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>How long a step may take: a rule, or a length of the office's own, counted from a date; or a fixed day.</summary>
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
    /// <summary>In place of a rule: the first whose condition holds when the step opens. Where none does the step has no deadline.</summary>
    public ImmutableArray<ChosenLength> Lasts { get; init; } = [];

    /// <summary>In place of a ladder: working days before (below zero) and after the due day, in their order, on which who handles the step is reminded.</summary>
    public ImmutableArray<int>? Remind { get; init; }

    internal Duration? LengthFor(IValues values) =>
        Lasts.FirstOrDefault(length => length.When?.Holds(values) != false)?.Length;
}

public sealed record ChosenStart(Condition When, Term From);

/// <param name="When">null: always</param>
public sealed record ChosenLength(Condition? When, Duration Length);

/// <summary>One mail for each row that has no answer in the saved form, the rule's time after the row's date.</summary>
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
