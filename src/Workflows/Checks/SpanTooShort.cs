using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a span that is shorter than the sum of its steps' own deadlines along the main path.</summary>
internal sealed class SpanTooShort : DefinitionCheck
{
    public override string Id => "span-too-short";

    internal override bool OnlyWarns => true;

    /// <summary>A drawing can have too many paths to walk. After this many steps, the sum found so far is used.</summary>
    private const int MostSteps = 20_000;

    public override IEnumerable<DefinitionProblem> Find(Drawing drawing)
    {
        foreach (var (index, span) in drawing.Definition.Spans.Index())
        {
            if (span.StartsAt is not { } start || !drawing.Definition.Nodes.ContainsKey(start) || span.Until.IsEmpty)
                continue;
            var allowed = WorkingDaysOf(drawing, span.Rule) ?? 0;
            if (allowed <= 0)
                continue;
            var left = MostSteps;
            var sum = Longest(drawing, span, start, new Passed([start], []), ref left) ?? 0;
            if (sum > allowed)
                yield return Warning(
                    null,
                    $"spans[#{index}].rule",
                    $"Thời hạn “{span.Name}” là {Print(allowed)} ngày làm việc, nhưng các bước trong đó cộng lại {Print(sum)}.",
                    $"The deadline “{span.Name.En}” is {Print(allowed)} working days, but its steps come to {Print(sum)}."
                );
        }
    }

    /// <summary>
    /// The steps and rules on the path so far.
    /// Steps with the same rule share its time: the later ones count from the day when the first one opened.
    /// </summary>
    private sealed record Passed(ImmutableHashSet<string> Steps, ImmutableHashSet<string> Rules);

    /// <summary>
    /// Returns the largest sum along the main path (first outcomes, every answer of a control node) to one of the span's last steps.
    /// Returns null if none is reached.
    /// </summary>
    private static decimal? Longest(Drawing drawing, Span span, string node, Passed passed, ref int left)
    {
        if (--left < 0)
            return null;
        decimal? longest = null;
        var ahead = NextOnStraightWay(drawing.Definition, node).Where(next => !passed.Steps.Contains(next));
        foreach (var next in ahead)
        {
            var deadline = InternalDeadline(drawing.Definition, span, next);
            var newRule = deadline?.Rule is { } id && !passed.Rules.Contains(id) ? id : null;
            var passedNext = new Passed(
                passed.Steps.Add(next),
                newRule is null ? passed.Rules : passed.Rules.Add(newRule)
            );
            var daysAfter = span.Until.Contains(next) ? 0 : Longest(drawing, span, next, passedNext, ref left);
            if (daysAfter is null)
                continue;

            var daysOfStep = WorkingDaysOf(drawing, newRule) ?? LongestTypedLength(deadline);
            var sum = daysOfStep + daysAfter.Value;
            longest = Math.Max(longest ?? sum, sum);
        }
        return longest;
    }

    private static IEnumerable<string> NextOnStraightWay(Definition definition, string node)
    {
        var ports = definition[node] is HumanStep { Outcomes: [var first, ..] } ? [first.Id] : definition[node].Ports;
        return ports.SelectMany(port => definition.Map.From(node, port)).Select(line => line.To);
    }

    /// <summary>Only internal deadlines use up the time of a span. A statutory deadline inside the span is independent.</summary>
    private static StepDeadline? InternalDeadline(Definition definition, Span span, string node) =>
        definition[node] is HumanStep { Deadline: { Statutory: false } deadline } && !span.Without.Contains(node)
            ? deadline
            : null;

    private static decimal LongestTypedLength(StepDeadline? deadline) =>
        deadline?.Lasts.Select(typed => WorkingDays.Of(typed.Length)).DefaultIfEmpty().Max() ?? 0;

    private static decimal? WorkingDaysOf(Drawing drawing, string? rule) =>
        drawing.Facts.Rule(rule)?.Content is DurationRule { Duration: var duration } ? WorkingDays.Of(duration) : null;

    private static string Print(decimal days) => Value.Of(days).Print();
}
