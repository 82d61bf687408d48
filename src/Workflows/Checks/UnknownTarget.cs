using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a return, reroute, span or interrupt that names a missing step or a step of the wrong kind.
/// Also finds references to an outcome or field that the step lacks. For lines see <see cref="Unreadable"/>.
/// </summary>
internal sealed class UnknownTarget() : ErrorCheck("unknown-target")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        MissingSteps(graph).Concat(StepsOfWrongKind(graph)).Concat(MissingWithinSteps(graph));

    private IEnumerable<DefinitionProblem> MissingSteps(WorkflowGraph graph)
    {
        var definition = graph.Definition;
        var steps = definition.Nodes.Keys.ToHashSet();
        var stepsAndInterrupts = steps.Concat(definition.Interrupts.Select(interrupt => interrupt.Id)).ToHashSet();

        var references = new List<(string? Node, string Path, string? Target, HashSet<string> Known)>();
        foreach (var step in graph.Steps)
        foreach (var outcome in step.Outcomes)
        foreach (var target in outcome.ReturnsTo)
            references.Add((step.Id, $"outcomes[{outcome.Id}].returnsTo", target, steps));
        foreach (var (node, use) in graph.UsesOf<StepUse>())
            references.Add((node.Id, use.Path, use.Id, steps));
        foreach (var (index, span) in definition.Spans.Index())
        {
            references.Add((null, $"spans[#{index}].startsAt", span.StartsAt, stepsAndInterrupts));
            foreach (var step in span.Until)
                references.Add((null, $"spans[#{index}].until", step.Split('.')[0], stepsAndInterrupts));
            foreach (var step in span.Without)
                references.Add((null, $"spans[#{index}].without", step, stepsAndInterrupts));
        }
        foreach (var (index, interrupt) in definition.Interrupts.Index())
        {
            foreach (var step in interrupt.At)
                references.Add((null, $"interrupts[#{index}].at", step, steps));
            references.Add((null, $"interrupts[#{index}].goTo", interrupt.GoTo, steps));
            references.Add((null, $"interrupts[#{index}].after", interrupt.After, stepsAndInterrupts));
            references.Add((null, $"interrupts[#{index}].before", interrupt.Before, stepsAndInterrupts));
        }
        foreach (var step in graph.Steps)
            references.Add((step.Id, "class.until", step.SecretUntil?.Split('.')[0], steps));
        references.Add((null, "class.until", definition.Passing?.Until.Split('.')[0], steps));
        foreach (var step in definition.Circle?.Knows.Keys ?? [])
            references.Add((null, "circle.knows", step, steps));
        foreach (var step in definition.Circle?.Sees.SelectMany(pair => pair.Value.Append(pair.Key)) ?? [])
            references.Add((null, "circle.sees", step, steps));

        foreach (var (node, path, target, known) in references)
            if (target is not null && !known.Contains(target))
                yield return Error(
                    node,
                    path,
                    $"{DescribePlace(graph, node).Vi}: không có bước “{target}”.",
                    $"{DescribePlace(graph, node).En}: there is no step “{target}”."
                );
    }

    private IEnumerable<DefinitionProblem> StepsOfWrongKind(WorkflowGraph graph)
    {
        foreach (var (node, use) in graph.UsesOf<StepUse>())
            if (
                use is { Kinds.IsEmpty: false }
                && graph.Definition.Nodes.TryGetValue(use.Id, out var other)
                && !use.Kinds.Contains(other.Kind)
                && NameOf(use.Kinds[0]) is { } kind
            )
                yield return Error(
                    node.Id,
                    use.Path,
                    $"{DescribePlace(graph, node.Id).Vi}: bước “{other.Label.Vi}” không phải là “{kind.Vi}”.",
                    $"{DescribePlace(graph, node.Id).En}: the step “{other.Label.En}” is not of type “{kind.En}”."
                );
    }

    private IEnumerable<DefinitionProblem> MissingWithinSteps(WorkflowGraph graph)
    {
        foreach (var step in graph.Steps)
        {
            if (step.Foresees is { } later && graph.Definition.Nodes.GetValueOrDefault(later) is not HumanStep)
                yield return Error(
                    step.Id,
                    "foresees",
                    $"{DescribePlace(step).Vi}: không có bước “{later}”.",
                    $"{DescribePlace(step).En}: there is no step “{later}”."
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
                        $"{DescribePlace(step).Vi} không có kết quả “{outcome}”.",
                        $"{DescribePlace(step).En} has no outcome “{outcome}”."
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
                        $"{DescribePlace(step).Vi} không có trường “{field}”.",
                        $"{DescribePlace(step).En} has no field “{field}”."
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
