using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>A code of a dossier line or document that the procedure does not have.</summary>
internal sealed class UnknownPaper() : ErrorCheck("unknown-paper")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var definition = graph.Definition;
        var dossierCodes = definition.Dossier.Select(line => line.Code).ToHashSet();
        var issuedCodes = graph
            .Steps.Select(step => step.Issues?.Code)
            .Concat(graph.Steps.SelectMany(step => step.Outcomes.Select(outcome => outcome.Document)))
            .Concat(definition.Interrupts.Select(interrupt => interrupt.Document))
            .OfType<string>()
            .ToHashSet();
        var allCodes = dossierCodes.Union(issuedCodes).ToHashSet();

        var uses = new List<(string? Node, string Path, string Code, HashSet<string> Known)>();
        foreach (var step in graph.Steps)
        foreach (var line in step.Dossier)
            uses.Add((step.Id, $"dossier[{line.Code}]", line.Code, dossierCodes));
        foreach (var step in graph.Steps)
        foreach (var outcome in step.Outcomes)
        foreach (var code in outcome.Lapse)
            uses.Add((step.Id, $"outcomes[{outcome.Id}].lapse", code, allCodes));
        foreach (var (index, interrupt) in definition.Interrupts.Index())
        foreach (var code in interrupt.Lapse)
            uses.Add((null, $"interrupts[#{index}].lapse", code, allCodes));
        foreach (var (prefix, codes) in new[] { ("dossier.", dossierCodes), ("document.", issuedCodes) })
        foreach (var mention in graph.Mentions)
        foreach (var reference in mention.References)
            uses.Add((mention.Node, mention.Path, CodeOf(reference, prefix), codes));

        return uses.Where(entry => entry.Code.Length > 0 && !entry.Known.Contains(entry.Code))
            .Select(entry =>
                Error(
                    entry.Node,
                    entry.Path,
                    $"{DescribePlace(graph, entry.Node).Vi}: không có giấy tờ, văn bản mã “{entry.Code}”.",
                    $"{DescribePlace(graph, entry.Node).En}: there is no paper with the code “{entry.Code}”."
                )
            );
    }

    private static string CodeOf(Reference reference, string prefix) =>
        !reference.IsRule
        && reference.Name.StartsWith(prefix, StringComparison.Ordinal)
        && reference.Name.LastIndexOf('.') is var dot
        && dot > prefix.Length
            ? reference.Name[prefix.Length..dot]
            : "";
}
