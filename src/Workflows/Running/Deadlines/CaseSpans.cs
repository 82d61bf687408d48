using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>Deadlines that run across several steps.</summary>
internal sealed class CaseSpans(Run run) : RunPart(run)
{
    /// <summary>
    /// Whether the deadline is a span that no step ends. Such a span continues after the case is closed (the time to complain).
    /// </summary>
    internal bool OutlivesCase(Deadline deadline) => SpanOf(deadline) is { Until.IsEmpty: true };

    /// <summary>The span of a deadline; null for the deadline of a step.</summary>
    internal Span? SpanOf(Deadline deadline) =>
        deadline.IsSpan ? Definition.Spans.FirstOrDefault(span => span.Id == deadline.Of) : null;

    internal void StartAt(string step, IValues values)
    {
        foreach (var span in Definition.Spans.Where(span => span.StartsAt == step))
            Start(span, values);
    }

    internal void Start(Span span, IValues values)
    {
        var fixedDay = span.Due?.Evaluate(values).Day;
        if ((fixedDay ?? span.From?.Evaluate(values).Day) is not { } start)
            return;
        var running = State.DeadlineOfSpan(span.Id);
        var deadline = new Deadline
        {
            Id = running?.Id ?? Run.NextId(),
            Of = span.Id,
            IsSpan = true,
            Statutory = span.Statutory,
            Rule = span.Rule,
            Ladder = span.Ladder,
            Schedule = span.Schedule,
            Start = start,
            Due = start,
            Explanation = new($"Ngày {start.Print()}", $"On {start.Print()}"),
        };
        if (fixedDay is null)
            deadline = Run.Counting.ComputeDueDate(
                deadline with
                {
                    Length = Run.Counting.RuleOn(span.Rule!, start).Duration.Duration,
                }
            );
        deadline = deadline with { OriginalDue = deadline.Due };
        // a span that is only watched marks a date in the person's life, such as the end of probation, so it is not moved
        if (!span.ComesByItself)
            deadline = Run.Counting.ExtendIfOverdueAtOpening(deadline);
        // if the due date and the schedule are unchanged, no reminder is sent twice or skipped
        deadline =
            running is { RestingWith: null } && running.Due == deadline.Due && running.Plan.IsSameAs(deadline.Plan)
                ? Run.Counting.ScheduleNextTimer(deadline with { Sent = running.Sent })
                : Run.Counting.RestartReminders(deadline);
        Emit(new DeadlineChanged(deadline, running is null ? "started" : "restarted", null));
    }

    internal void EndAt(string step, DateOnly on, string? reason, string? outcome = null)
    {
        foreach (
            var span in Definition.Spans.Where(span =>
                span.Until.Contains(step) || span.Until.Contains($"{step}.{outcome}")
            )
        )
            if (State.DeadlineOfSpan(span.Id) is { } deadline)
                Run.Deadlines.End(deadline, on, reason);
    }
}
