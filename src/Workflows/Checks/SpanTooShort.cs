using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Checks;

/// <summary>Finds a span that is shorter than the sum of its steps' own deadlines along the main path.</summary>
internal sealed class SpanTooShort : DefinitionCheck
{
    public override string Id => "span-too-short";

    internal override bool OnlyWarns => true;

    public override IEnumerable<DefinitionProblem> Find(Drawing drawing)
    {
        foreach (var (index, span) in drawing.Definition.Spans.Index())
        {
            if (span.StartsAt is not { } start || !drawing.Definition.Nodes.ContainsKey(start) || span.Until.IsEmpty)
                continue;
            var allowed = LengthOf(drawing, span.Rule) is { } length ? WorkingDays.Of(length) : 0;
            if (allowed <= 0)
                continue;
            var paths = new SpanPaths(drawing.Definition, span, rule => LengthOf(drawing, rule));
            var sum = paths.DaysFromStart(start).DefaultIfEmpty().Max();
            if (sum > allowed)
                yield return Warning(
                    null,
                    $"spans[#{index}].rule",
                    $"Thời hạn “{span.Name}” là {Print(allowed)} ngày làm việc, nhưng các bước trong đó cộng lại {Print(sum)}.",
                    $"The deadline “{span.Name.En}” is {Print(allowed)} working days, but its steps come to {Print(sum)}."
                );
        }
    }

    private static Duration? LengthOf(Drawing drawing, string? rule) =>
        (drawing.Facts.Rule(rule)?.Content as DurationRule)?.Duration;

    private static string Print(decimal days) => Value.Of(days).Print();
}
