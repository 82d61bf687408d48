using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a reminder that is defined in a step and would be due before the deadline starts. A preset schedule serves
/// deadlines of all lengths, so its early reminders are not reported.
/// </summary>
internal sealed class DeadlineShorterThanReminder() : WarningCheck("deadline-shorter-than-reminder")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var step in graph.Steps)
        {
            if (
                step.Deadline is not { Plan.Designed: { } schedule } deadline
                || ShortestOf(graph, deadline) is not { } allowed
            )
                continue;
            var early = schedule
                .Rungs.Where(reminder => reminder.Offset < 0)
                .Select(reminder => new Duration(-reminder.Offset, reminder.Unit))
                .Where(before => WorkingDays.Estimate(before) >= WorkingDays.Estimate(allowed))
                .MinBy(WorkingDays.Estimate);
            if (early is null)
                continue;
            yield return Warning(
                step.Id,
                deadline.Lasts.IsEmpty ? "deadline.rule" : "deadline.lasts",
                $"{DescribePlace(step).Vi}: thời hạn {allowed.Vi} không dài hơn mốc nhắc trước {early.Vi}, nên lần nhắc đó không đến.",
                $"{DescribePlace(step).En}: the deadline is only {allowed.En}, so the reminder {early.En} before it will "
                    + "not be sent."
            );
        }
    }

    private static Duration? ShortestOf(WorkflowGraph graph, StepDeadline deadline) =>
        deadline.Lasts.IsEmpty
            ? (graph.Facts.Rule(deadline.Rule)?.Content as DurationRule)?.Duration
            : deadline.Lasts.Select(length => length.Length).MinBy(WorkingDays.Estimate);
}
