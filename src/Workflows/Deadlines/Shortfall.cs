using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Deadlines;

/// <summary>The early warning: if each remaining step takes the time that it is allowed, the case misses a statutory limit.</summary>
/// <param name="DaysNeeded">working days that this step still has, and those of the later steps on the quickest main path</param>
public sealed record Shortfall(TimeLimit Limit, int DaysNeeded)
{
    /// <summary>The warning, to be shown after the name and the day of the limit.</summary>
    public Text Words =>
        new(
            $"Có thể trễ hạn pháp định: việc này và các bước sau thường cần {DaysNeeded} ngày làm việc.",
            "The statutory deadline is at risk: this task and the remaining steps usually take "
                + $"{Plural.Format(DaysNeeded, "working day")}."
        );

    /// <summary>Returns the first statutory span that is at risk. Null if all fit, or if no later step waits for this one.</summary>
    /// <param name="ruleInForce">returns a rule's value of today, or null</param>
    public static Shortfall? Find(
        string step,
        WorkLimits limits,
        Definition definition,
        DateOnly today,
        WorkingCalendar calendar,
        Func<string, RuleValue?> ruleInForce
    )
    {
        var stepLimit = limits.All.FirstOrDefault(limit => limit.Kind == LimitKind.Step);
        var daysLeftInStep = Math.Max(0, stepLimit?.DaysLeft(today, calendar) ?? 0);
        foreach (var limit in limits.All.Where(limit => limit is { Kind: LimitKind.Span, Statutory: true }))
        {
            var span = definition.Spans.FirstOrDefault(candidate => candidate.Id == limit.Of);
            var daysLeft = limit.DaysLeft(today, calendar);
            if (span is null || daysLeft < 0 || !definition.Nodes.ContainsKey(step))
                continue;
            var paths = new SpanPaths(definition, span, rule => (ruleInForce(rule)?.Content as DurationRule)?.Duration);
            var daysAfter = (int)paths.DaysAfter(step).DefaultIfEmpty().Min();
            if (daysAfter > 0 && daysLeftInStep + daysAfter > daysLeft)
                return new(limit, daysLeftInStep + daysAfter);
        }
        return null;
    }
}
