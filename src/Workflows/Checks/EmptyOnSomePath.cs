using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a value in an email that is empty on some path: the case can skip the step that fills it, or that step can end without it.
/// The email's sentence would have a gap. (A paper prints a dotted line there, to be filled in by hand.)
/// </summary>
internal sealed class EmptyOnSomePath() : WarningCheck("empty-on-some-way")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var reachableCache = new Dictionary<string, IReadOnlySet<string>>();
        foreach (var (node, path, words) in TextsOf(graph))
        foreach (
            var name in words is null
                ? []
                : Merge.References(words).Where(reference => !reference.IsRule).Select(reference => reference.Name)
        )
            if (SkippableStep(graph, node.Id, name, reachableCache) is { } step)
                yield return Warning(
                    node.Id,
                    path,
                    $"{DescribePlace(node).Vi}: “{LabelOf(graph.Definition, name).Vi}” để trống trong thư khi hồ sơ không qua bước “{step.Vi}” hoặc bước này không ghi.",
                    $"{DescribePlace(node).En}: “{LabelOf(graph.Definition, name).En}” will be blank in the email if the "
                        + $"case skips “{step.En}” or no value is entered there."
                );
        foreach (
            var problem in graph.Schedules.SelectMany(schedule => CheckFieldsOfOpenStep(graph.Definition, schedule))
        )
            yield return problem;
    }

    private static IEnumerable<(Node Node, string Path, Text? Words)> TextsOf(WorkflowGraph graph)
    {
        foreach (var (node, mail) in graph.Mails)
        {
            yield return (node, $"{mail.Path}.subject", mail.Subject);
            yield return (node, $"{mail.Path}.text", mail.Words);
        }
        foreach (var schedule in graph.Schedules.Where(schedule => schedule.Node is not null))
        foreach (var (path, note) in schedule.Notes)
            yield return (graph.Definition[schedule.Node!], path, note);
    }

    /// <summary>
    /// Reports a reminder that uses a field of its own step. The form is still open when it is sent, so the field is
    /// empty.
    /// </summary>
    private IEnumerable<DefinitionProblem> CheckFieldsOfOpenStep(Definition definition, InlineSchedule schedule) =>
        from mention in schedule.Mentions
        from reference in mention.References
        where !reference.IsRule && reference.Name.Split('.')[0] == schedule.Node
        let label = LabelOf(definition, reference.Name)
        select Warning(
            schedule.Node,
            mention.Path,
            $"{schedule.Name.Vi}: “{label.Vi}” còn trống khi nhắc, vì bước này chưa xong.",
            $"{schedule.Name.En}: “{label.En}” will be blank in the reminder, because the step is not yet complete."
        );

    /// <summary>Names the step that may leave the value empty. Returns null if the value is always set, or if no step fills it.</summary>
    private static Text? SkippableStep(
        WorkflowGraph graph,
        string node,
        string path,
        Dictionary<string, IReadOnlySet<string>> reachableCache
    ) =>
        SourcesOf(graph.Definition, RequiredPathGroups(graph.Definition, path, []))
            .FirstOrDefault(sources => CanBeSkipped(graph, node, sources, reachableCache))
            is { IsDefaultOrEmpty: false } missed
            ? graph.Definition[missed[0].Step].Label
            : null;

    /// <summary>A field, or a result that a step computes. If <c>Field</c> is null, the value exists whenever the step is done.</summary>
    private readonly record struct ValueSource(string Step, Field? Field);

    /// <summary>
    /// Returns groups of paths. At least one path of each group must have a value.
    /// A term needs all its inputs, except that the latest of several values needs only one.
    /// </summary>
    private static IEnumerable<ImmutableArray<string>> RequiredPathGroups(
        Definition definition,
        string path,
        ImmutableHashSet<string> visited
    )
    {
        if (!path.StartsWith("terms.", StringComparison.Ordinal))
            return
            [
                [path],
            ];
        return visited.Contains(path) || !definition.Terms.TryGetValue(path["terms.".Length..], out var term)
            ? []
            : GroupsOf(term);

        IEnumerable<ImmutableArray<string>> GroupsOf(Term term) =>
            term switch
            {
                PathTerm pathTerm => RequiredPathGroups(definition, pathTerm.Path, visited.Add(path)),
                LatestTerm latest => [latest.Paths],
                Least or Greatest => [],
                ComputedTerm computed => computed.Parts.SelectMany(GroupsOf),
                _ => [],
            };
    }

    /// <summary>
    /// Returns the steps that fill the paths.
    /// Values that nobody types (the register, the case) are left out, because they do not depend on the route that the case took.
    /// </summary>
    private static IEnumerable<ImmutableArray<ValueSource>> SourcesOf(
        Definition definition,
        IEnumerable<ImmutableArray<string>> pathGroups
    ) =>
        pathGroups
            .Select(paths => paths.Select(path => SourceOf(definition, path)).ToArray())
            .Where(found => found.All(filled => filled is not null))
            .Select(found => found.Select(filled => filled!.Value).ToImmutableArray());

    private static ValueSource? SourceOf(Definition definition, string path)
    {
        if (path.Split('.') is not [var head, var fieldId, ..])
            return null;
        if (head == "document")
            return
                definition
                    .HumanSteps.Where(step =>
                        step.Issues is { } paper && path.StartsWith($"document.{paper.Code}.", StringComparison.Ordinal)
                    )
                    .ToArray()
                    is [var issuingStep]
                ? new(issuingStep.Id, null)
                : null;
        return definition.Nodes.GetValueOrDefault(head) is HumanStep filled
            ? new(filled.Id, filled.Field(fieldId))
            : null;
    }

    private static bool CanBeSkipped(
        WorkflowGraph graph,
        string node,
        ImmutableArray<ValueSource> sources,
        Dictionary<string, IReadOnlySet<string>> reachableCache
    )
    {
        if (sources.Any(source => source.Step == node))
            return false;
        var key = string.Join(
            ' ',
            sources.Select(source => $"{source.Step}.{source.Field?.Id}").Order(StringComparer.Ordinal)
        );
        if (!reachableCache.TryGetValue(key, out var reachableUnfilled))
            reachableCache[key] = reachableUnfilled = NodesReachableBefore.Compute(graph, (step, outcome) =>
                sources.Any(source => source.Step == step && Fills(graph.Definition.Step(step), source.Field, outcome))
            );
        return reachableUnfilled.Contains(node);
    }

    /// <summary>Checks whether the field must be filled when the step ends with this outcome.</summary>
    private static bool Fills(HumanStep step, Field? field, string outcome)
    {
        if (
            field is null or { Prefill: not null }
            || step.Parts.Any(part => part.Id != step.Parts[^1].Id && part.Fields.Contains(field))
        )
            return true;
        var chosenOutcome = step.Outcomes.First(candidate => candidate.Id == outcome);
        return Holds(field.ShownWhen, otherwise: true)
            && (field.Required && !chosenOutcome.Unfinished || Holds(field.RequiredWhen, otherwise: false));

        // a condition on form values is unknown here, so only a condition on the outcome can count as true
        bool Holds(Condition? condition, bool otherwise) =>
            condition is null
                ? otherwise
                : HumanStep.ReadsOnlyOutcome(condition) && condition.Holds(new FormValues(step, outcome, null!));
    }

    private static Text LabelOf(Definition definition, string path) =>
        path.Split('.') is [var head, var fieldId, ..]
        && definition.Nodes.GetValueOrDefault(head) is HumanStep step
        && step.Field(fieldId) is { } field
            ? field.Label
            : new(path);
}
