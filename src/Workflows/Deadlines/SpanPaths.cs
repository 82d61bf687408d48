using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Deadlines;

/// <summary>
/// Adds up the steps' own deadlines on the main paths to the end of a span. A main path takes the first outcome of a
/// human step, and any port of another node.
/// </summary>
/// <param name="lengthOfRule">returns null for a rule that is unknown or gives no length</param>
internal sealed class SpanPaths(Definition definition, Span span, Func<string, Duration?> lengthOfRule)
{
    /// <summary>A workflow can have too many paths to walk. After this many steps, the sums found so far are used.</summary>
    private const int MaxSteps = 20_000;

    private int stepsVisited;

    /// <summary>Returns the working days of each path from the step that starts the span.</summary>
    public IEnumerable<decimal> DaysFromStart(string start) => DaysOfPathsAfter(start, new Passed([start], []));

    /// <summary>Returns the working days of each path after a step inside the span.</summary>
    public IEnumerable<decimal> DaysAfter(string step)
    {
        if (EndsSpan(step))
            return [0];
        return DaysOfPathsAfter(step, new Passed([step], InternalDeadline(step)?.Rule is { } rule ? [rule] : []));
    }

    /// <summary>
    /// The steps and rules on the path so far.
    /// Steps with the same rule share its time: the later ones count from the day when the first one opened.
    /// </summary>
    private sealed record Passed(ImmutableHashSet<string> Steps, ImmutableHashSet<string> Rules);

    private IEnumerable<decimal> DaysOfPathsAfter(string node, Passed passed)
    {
        if (++stepsVisited > MaxSteps)
            yield break;
        foreach (var next in NextOnMainPath(node).Where(next => !passed.Steps.Contains(next)))
        {
            var deadline = InternalDeadline(next);
            var newRule = deadline?.Rule is { } id && !passed.Rules.Contains(id) ? id : null;
            var passedNext = new Passed(
                passed.Steps.Add(next),
                newRule is null ? passed.Rules : passed.Rules.Add(newRule)
            );
            var daysOfStep = DaysOf(newRule) ?? LongestTypedLength(deadline);
            foreach (var daysAfter in EndsSpan(next) ? [0] : DaysOfPathsAfter(next, passedNext))
                yield return daysOfStep + daysAfter;
        }
    }

    private bool EndsSpan(string node) =>
        span.Until.Contains(node) || MainPorts(node).Any(port => span.Until.Contains($"{node}.{port}"));

    private IEnumerable<string> NextOnMainPath(string node) =>
        MainPorts(node).SelectMany(port => definition.Map.From(node, port)).Select(line => line.To);

    private string[] MainPorts(string node) =>
        definition[node] is HumanStep { Outcomes: [var first, ..] } ? [first.Id] : [.. definition[node].Ports];

    /// <summary>Only internal deadlines use up the time of a span. A statutory deadline inside the span is independent.</summary>
    private StepDeadline? InternalDeadline(string node) =>
        definition[node] is HumanStep { Deadline: { Statutory: false } deadline } && !span.Without.Contains(node)
            ? deadline
            : null;

    private static decimal LongestTypedLength(StepDeadline? deadline) =>
        deadline?.Lasts.Select(typed => WorkingDays.Estimate(typed.Length)).DefaultIfEmpty().Max() ?? 0;

    private decimal? DaysOf(string? rule) =>
        rule is not null && lengthOfRule(rule) is { } length ? WorkingDays.Estimate(length) : null;
}
