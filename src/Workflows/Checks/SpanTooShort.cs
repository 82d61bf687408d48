using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Checks;

/// <summary>Finds a span that is shorter than the sum of its steps' own deadlines along the main path.</summary>
internal sealed class SpanTooShort() : WarningCheck("span-too-short")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var (index, span) in graph.Definition.Spans.Index())
        {
            if (span.StartsAt is not { } start || !graph.Definition.Nodes.ContainsKey(start) || span.Until.IsEmpty)
                continue;
            var allowed = LengthOf(graph, span.Rule) is { } length ? WorkingDays.Estimate(length) : 0;
            if (allowed <= 0)
                continue;
            var paths = new SpanPaths(graph.Definition, span, rule => LengthOf(graph, rule));
            var sum = paths.DaysFromStart(start).DefaultIfEmpty().Max();
            if (sum > allowed)
                yield return Warning(
                    null,
                    $"spans[#{index}].rule",
                    $"Thời hạn “{span.Name}” là {Numbers.Format(allowed).Vi} ngày làm việc, nhưng các bước trong đó cộng lại {Numbers.Format(sum).Vi}.",
                    $"The deadline “{span.Name.En}” is {Plural.Format(allowed, "working day")}, but its steps add "
                        + $"up to {Numbers.Format(sum).En}."
                );
        }
    }

    private static Duration? LengthOf(WorkflowGraph graph, string? rule) =>
        (graph.Facts.Rule(rule)?.Content as DurationRule)?.Duration;
}
