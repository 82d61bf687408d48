using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a step that has no deadline of its own and is in no span. It may take for ever, and nobody gets a reminder.</summary>
internal sealed class DeadlineMissing() : WarningCheck("deadline-missing")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        graph
            .Steps.Where(step =>
                step is { Deadline: null, Campaign.Until: null } or { Deadline: null, Campaign: null }
                && !OpensCase(graph.Definition, step)
                && graph.Reachable.Contains(step.Id)
                && !graph.Definition.Spans.Any(span => !span.Watch && Covers(graph, span, step.Id))
            )
            .Select(step =>
                Warning(
                    step.Id,
                    "deadline",
                    $"{DescribePlace(step).Vi} không có thời hạn nào; không ai được nhắc khi việc để lâu.",
                    $"{DescribePlace(step).En} has no deadline, so nobody is reminded if it is delayed."
                )
            );

    /// <summary>The form that opens a case needs no deadline, because nobody is waiting for it.</summary>
    private static bool OpensCase(Definition definition, HumanStep step) =>
        step is Intake
        && (
            definition.First == step.Id
            || definition.Lines.Any(line => line.From == definition.First && line.To == step.Id)
        );

    private static bool Covers(WorkflowGraph graph, Span span, string step) =>
        (span.StartsAt is null || ComesOnlyAfter(graph, step, span.StartsAt))
        && (span.Until.IsEmpty || span.Until.Any(until => until == step || graph.CanReach(step, until)));

    /// <summary>
    /// A step before the span can be reached again by a return. It does not count as covered, because the span is not
    /// running on the case's first visit.
    /// </summary>
    private static bool ComesOnlyAfter(WorkflowGraph graph, string step, string start) =>
        graph.CanReach(start, step) && !graph.Order.From(step).Contains(start);
}
