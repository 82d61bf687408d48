using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>A code of a dossier line or document that the procedure does not have.</summary>
internal sealed class UnknownPaper : DefinitionCheck
{
    public override string Id => "unknown-paper";

    public override IEnumerable<DefinitionProblem> Find(Drawing drawing)
    {
        var definition = drawing.Definition;
        var lines = definition.Dossier.Select(line => line.Code).ToHashSet();
        var issued = drawing
            .Steps.Select(step => step.Issues?.Code)
            .OfType<string>()
            .Concat(
                drawing.Steps.SelectMany(step => step.Outcomes.Select(outcome => outcome.Document)).OfType<string>()
            )
            .Concat(definition.Interrupts.Select(interrupt => interrupt.Document).OfType<string>())
            .ToHashSet();
        var allCodes = lines.Union(issued).ToHashSet();

        IEnumerable<(string? Node, string Path, string Code, HashSet<string> Known)> uses =
        [
            .. drawing.Steps.SelectMany(step =>
                step.Dossier.Select(line => ((string?)step.Id, $"dossier[{line.Code}]", line.Code, lines))
            ),
            .. drawing.Steps.SelectMany(step =>
                step.Outcomes.SelectMany(outcome =>
                    outcome.Lapse.Select(code => ((string?)step.Id, $"outcomes[{outcome.Id}].lapse", code, allCodes))
                )
            ),
            .. definition
                .Interrupts.Index()
                .SelectMany(indexed =>
                    indexed.Item.Lapse.Select(code =>
                        ((string?)null, $"interrupts[#{indexed.Index}].lapse", code, allCodes)
                    )
                ),
            .. drawing.UsesOf<PaperUse>().Select(use => ((string?)use.Node.Id, use.Use.Path, use.Use.Code, allCodes)),
            .. drawing.Mentions.SelectMany(mention =>
                mention.References.Select(reference => (mention.Node, mention.Path, Code(reference, "dossier."), lines))
            ),
            .. drawing.Mentions.SelectMany(mention =>
                mention.References.Select(reference =>
                    (mention.Node, mention.Path, Code(reference, "document."), issued)
                )
            ),
        ];
        return uses.Where(entry => entry.Code.Length > 0 && !entry.Known.Contains(entry.Code))
            .Select(entry =>
                Error(
                    entry.Node,
                    entry.Path,
                    $"{At(drawing, entry.Node).Vi}: không có giấy tờ, văn bản mã “{entry.Code}”.",
                    $"{At(drawing, entry.Node).En}: there is no paper with the code “{entry.Code}”."
                )
            );
    }

    private static string Code(Reference reference, string prefix) =>
        !reference.IsRule
        && reference.Name.StartsWith(prefix, StringComparison.Ordinal)
        && reference.Name.LastIndexOf('.') is var dot
        && dot > prefix.Length
            ? reference.Name[prefix.Length..dot]
            : "";
}
