using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Checks;

/// <summary>Finds a span that is shorter than the sum of its steps' own deadlines along the main path.</summary>
internal sealed class SpanTooShort() : WarningCheck("span-too-short")
{
    public override IEnumerable<DefinitionProblem> Find(Drawing drawing)
    {
        foreach (var (index, span) in drawing.Definition.Spans.Index())
        {
            if (span.StartsAt is not { } start || !drawing.Definition.Nodes.ContainsKey(start) || span.Until.IsEmpty)
                continue;
            var allowed = LengthOf(drawing, span.Rule) is { } length ? WorkingDays.Count(length) : 0;
            if (allowed <= 0)
                continue;
            var paths = new SpanPaths(drawing.Definition, span, rule => LengthOf(drawing, rule));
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

    private static Duration? LengthOf(Drawing drawing, string? rule) =>
        (drawing.Facts.Rule(rule)?.Content as DurationRule)?.Duration;
}
