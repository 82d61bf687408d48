using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a return, reroute, span or interrupt that names a missing step or a step of the wrong kind.
/// Also finds references to an outcome or field that the step lacks. For lines see <see cref="Unreadable"/>.
/// </summary>
internal sealed class UnknownTarget : DefinitionCheck
{
    public override string Id => "unknown-target";

    public override IEnumerable<DefinitionProblem> Find(Drawing drawing) =>
        MissingSteps(drawing).Concat(StepsOfWrongKind(drawing)).Concat(MissingWithinSteps(drawing));

    private IEnumerable<DefinitionProblem> MissingSteps(Drawing drawing)
    {
        var definition = drawing.Definition;
        var steps = definition.Nodes.Keys.ToHashSet();
        var stepsAndInterrupts = steps.Concat(definition.Interrupts.Select(interrupt => interrupt.Id)).ToHashSet();

        IEnumerable<(string? Node, string Path, string? Target, HashSet<string> Known)> named =
        [
            .. drawing.Steps.SelectMany(step =>
                step.Outcomes.SelectMany(outcome =>
                    outcome.ReturnsTo.Select(to =>
                        ((string?)step.Id, $"outcomes[{outcome.Id}].returnsTo", (string?)to, steps)
                    )
                )
            ),
            .. drawing
                .UsesOf<StepUse>()
                .Select(use => ((string?)use.Node.Id, use.Use.Path, (string?)use.Use.Id, steps)),
            .. definition
                .Spans.Index()
                .SelectMany(span =>
                    (IEnumerable<(string?, string, string?, HashSet<string>)>)
                        [
                            (null, $"spans[#{span.Index}].startsAt", span.Item.StartsAt, stepsAndInterrupts),
                            .. span.Item.Until.Select(step =>
                                (
                                    (string?)null,
                                    $"spans[#{span.Index}].until",
                                    (string?)step.Split('.')[0],
                                    stepsAndInterrupts
                                )
                            ),
                            .. span.Item.Without.Select(step =>
                                ((string?)null, $"spans[#{span.Index}].without", (string?)step, stepsAndInterrupts)
                            ),
                        ]
                ),
            .. definition
                .Interrupts.Index()
                .SelectMany(indexed =>
                    (IEnumerable<(string?, string, string?, HashSet<string>)>)
                        [
                            .. indexed.Item.At.Select(step =>
                                ((string?)null, $"interrupts[#{indexed.Index}].at", (string?)step, steps)
                            ),
                            (null, $"interrupts[#{indexed.Index}].goTo", indexed.Item.GoTo, steps),
                            (null, $"interrupts[#{indexed.Index}].after", indexed.Item.After, stepsAndInterrupts),
                            (null, $"interrupts[#{indexed.Index}].before", indexed.Item.Before, stepsAndInterrupts),
                        ]
                ),
            .. drawing.Steps.Select(step => ((string?)step.Id, "class.until", step.SecretUntil?.Split('.')[0], steps)),
            (null, "class.until", definition.Passing?.Until.Split('.')[0], steps),
            .. definition.Circle?.Knows.Select(known => ((string?)null, "circle.knows", (string?)known.Key, steps))
                ?? [],
            .. definition
                .Circle?.Sees.SelectMany(seen => seen.Value.Append(seen.Key))
                .Select(step => ((string?)null, "circle.sees", (string?)step, steps))
                ?? [],
        ];
        foreach (var (node, path, target, known) in named)
            if (target is not null && !known.Contains(target))
                yield return Error(
                    node,
                    path,
                    $"{At(drawing, node).Vi}: không có bước “{target}”.",
                    $"{At(drawing, node).En}: there is no step “{target}”."
                );
    }

    private IEnumerable<DefinitionProblem> StepsOfWrongKind(Drawing drawing)
    {
        foreach (var (node, use) in drawing.Uses.Select(use => (use.Node, Use: use.Use as StepUse)))
            if (
                use is { Kinds.IsEmpty: false }
                && drawing.Definition.Nodes.TryGetValue(use.Id, out var other)
                && !use.Kinds.Contains(other.Kind)
                && NameOf(use.Kinds[0]) is { } kind
            )
                yield return Error(
                    node.Id,
                    use.Path,
                    $"{At(drawing, node.Id).Vi}: bước “{other.Label.Vi}” không phải là “{kind.Vi}”.",
                    $"{At(drawing, node.Id).En}: the step “{other.Label.En}” is not of type “{kind.En}”."
                );
    }

    private IEnumerable<DefinitionProblem> MissingWithinSteps(Drawing drawing)
    {
        foreach (var step in drawing.Steps)
        {
            if (step.Foresees is { } later && drawing.Definition.Nodes.GetValueOrDefault(later) is not HumanStep)
                yield return Error(
                    step.Id,
                    "foresees",
                    $"{At(step).Vi}: không có bước “{later}”.",
                    $"{At(step).En}: there is no step “{later}”."
                );
            IEnumerable<(string Path, string Outcome)> outcomes =
            [
                .. step.Checks.SelectMany(check =>
                    check.Outcomes.Select(outcome => ($"checks[{check.Id}].outcomes", outcome))
                ),
                .. step.Dossier.SelectMany(line =>
                    line.Outcomes.Select(outcome => ($"dossier[{line.Code}].outcomes", outcome))
                ),
                .. step
                    .Effects.Index()
                    .Where(effect => effect.Item.On is not null)
                    .Select(effect => ($"effects[#{effect.Index}].on", effect.Item.On!)),
            ];
            foreach (var (path, outcome) in outcomes)
                if (step.Outcome(outcome) is null)
                    yield return Error(
                        step.Id,
                        path,
                        $"{At(step).Vi} không có kết quả “{outcome}”.",
                        $"{At(step).En} has no outcome “{outcome}”."
                    );
            foreach (
                var (path, field) in step
                    .Outcomes.Select(outcome => ($"outcomes[{outcome.Id}].joins", outcome.Joins))
                    .Prepend(("deadline.breachReason", step.Deadline?.BreachReason))
                    .Prepend(("eventDate", step.EventDate))
            )
                if (field is not null && step.Field(field) is null)
                    yield return Error(
                        step.Id,
                        path,
                        $"{At(step).Vi} không có trường “{field}”.",
                        $"{At(step).En} has no field “{field}”."
                    );
        }
    }

    /// <summary>Returns the designer's name for a step kind. The kind "sub-cases" is Procedures.SubCases.</summary>
    private static Text? NameOf(string kind) =>
        StepKinds
            .All.FirstOrDefault(stepKind =>
                JsonNamingPolicy.KebabCaseLower.ConvertName(
                    stepKind.TypeName[(stepKind.TypeName.LastIndexOf('.') + 1)..]
                ) == kind
            )
            ?.Name;
}
