using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a text without an English translation. The Vietnamese text is shown instead.</summary>
internal sealed class MissingEnglish() : WarningCheck("missing-english")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var (node, path, text) in TextsOf(graph))
            if (text is not null && string.IsNullOrWhiteSpace(text.English))
                yield return Warning(
                    node,
                    path,
                    $"“{text.Vi}” chưa có tiếng Anh.",
                    $"“{text.Vi}” has no English translation."
                );
    }

    private static IEnumerable<(string? Node, string Path, Text? Text)> TextsOf(WorkflowGraph graph)
    {
        var definition = graph.Definition;
        yield return (null, "en.name", definition.Name);
        foreach (var (index, opening) in definition.Start.Openings.Index())
            yield return (null, $"start.openings[#{index}].suggest.en", opening.Suggest?.Words);
        foreach (var (index, line) in definition.Dossier.Index())
            yield return (null, $"dossier[#{index}].en", line.Name);
        foreach (var (index, span) in definition.Spans.Index())
            yield return (null, $"spans[#{index}].en", span.Name);
        foreach (var (index, interrupt) in definition.Interrupts.Index())
            yield return (null, $"interrupts[#{index}].en", interrupt.Name);
        foreach (var node in definition.Nodes.Values)
            if (node is { Holds: true } or FinishNode or { OnlySends: true })
                yield return (node.Id, "en.displayText", node.Label);
        foreach (var node in definition.Nodes.Values)
        foreach (var text in node.Texts)
            yield return (node.Id, text.Path, text.Words);
        foreach (var step in graph.Steps)
        foreach (var (path, text) in TextsOf(step).Concat(TextsOf("fields", step.Fields)))
            yield return (step.Id, path, text);
    }

    private static IEnumerable<(string Path, Text? Text)> TextsOf(HumanStep step)
    {
        yield return ("instructions", step.Instructions);
        yield return ("neutral", step.Neutral);
        yield return ("question", step.Question);
        yield return ("together.name", step.Together?.Name);
        foreach (var (index, same) in (step.Together?.Same ?? []).Index())
            yield return ($"together.same[#{index}].en", same.Label);
        foreach (var mark in step.Together?.Marks ?? [])
            yield return ($"together.marks[{mark.Id}].en", mark.Label);
        foreach (var outcome in step.Outcomes)
        {
            yield return ($"outcomes[{outcome.Id}].en", outcome.Label);
            yield return ($"outcomes[{outcome.Id}].consequence", outcome.Consequence);
        }
        foreach (var check in step.Checks)
            yield return ($"checks[{check.Id}].en", check.Sentence);
    }

    private static IEnumerable<(string Path, Text? Text)> TextsOf(string path, IEnumerable<Field> fields)
    {
        foreach (var field in fields)
        {
            yield return ($"{path}[{field.Id}].en", field.Label);
            yield return ($"{path}[{field.Id}].help", field.Help);
            foreach (var option in field.Options)
                yield return ($"{path}[{field.Id}].options[{option.Id}].en", option.Label);
            foreach (var text in TextsOf($"{path}[{field.Id}].fields", field.Fields))
                yield return text;
        }
    }
}
