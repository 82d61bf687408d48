using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a deadline so short that a reminder would be due before the deadline starts.</summary>
internal sealed class DeadlineShorterThanReminder : DefinitionCheck
{
    public override string Id => "deadline-shorter-than-reminder";

    internal override bool OnlyWarns => true;

    public override IEnumerable<DefinitionProblem> Find(Drawing drawing)
    {
        IEnumerable<(string? Node, string Path, Duration? Allowed, IEnumerable<LadderRung> Rungs)> deadlines =
        [
            .. drawing
                .Steps.Where(step => step.Deadline is not null)
                .SelectMany(step => Of(drawing, step, step.Deadline!)),
            .. drawing
                .Definition.Spans.Index()
                .Select(span =>
                    (
                        (string?)null,
                        $"spans[#{span.Index}].rule",
                        LengthOf(drawing, span.Item.Rule),
                        RungsOf(drawing, span.Item.Ladder)
                    )
                ),
        ];
        foreach (var (node, path, length, rungs) in deadlines)
        {
            if (length is not { } allowed)
                continue;
            if (
                rungs
                    .Where(rung => rung.Offset < 0)
                    .Select(rung => new Duration(-rung.Offset, rung.Unit))
                    .Where(before => WorkingDays.Of(before) >= WorkingDays.Of(allowed))
                    .MinBy(WorkingDays.Of)
                is not { } early
            )
                continue;
            yield return Warning(
                node,
                path,
                $"{At(drawing, node).Vi}: thời hạn {allowed.Vi} không dài hơn mốc nhắc trước {early.Vi}, nên lần nhắc đó không đến.",
                $"{At(drawing, node).En}: the deadline of {allowed.En} is no longer than the reminder {early.En} before it, which will not go out."
            );
        }
    }

    private static IEnumerable<(string?, string, Duration?, IEnumerable<LadderRung>)> Of(
        Drawing drawing,
        HumanStep step,
        StepDeadline deadline
    )
    {
        var rungs = deadline.Remind is { } days ? Ladder.Of(days).Rungs : RungsOf(drawing, deadline.Ladder);
        return deadline.Lasts.IsEmpty
            ? [(step.Id, "deadline.rule", LengthOf(drawing, deadline.Rule), rungs)]
            :
            [
                (
                    step.Id,
                    "deadline.lasts",
                    deadline.Lasts.Select(length => length.Length).MinBy(WorkingDays.Of),
                    rungs
                ),
            ];
    }

    private static Duration? LengthOf(Drawing drawing, string? rule) =>
        (drawing.Facts.Rule(rule)?.Content as DurationRule)?.Duration;

    private static ImmutableArray<LadderRung> RungsOf(Drawing drawing, string? ladder) =>
        drawing.Facts.Rule(ladder)?.Content is LadderRule { Ladder.Rungs: var rungs } ? rungs : [];
}
