using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a text without an English translation. The Vietnamese text is shown instead.</summary>
internal sealed class MissingEnglish : DefinitionCheck
{
    public override string Id => "missing-english";

    internal override bool OnlyWarns => true;

    public override IEnumerable<DefinitionProblem> Find(Drawing drawing)
    {
        var definition = drawing.Definition;
        IEnumerable<(string? Node, string Path, Text? Text)> texts =
        [
            (null, "en.name", definition.Name),
            .. definition
                .Start.Openings.Index()
                .Select(opening =>
                    ((string?)null, $"start.openings[#{opening.Index}].suggest.en", opening.Item.Suggest?.Words)
                ),
            .. definition
                .Dossier.Index()
                .Select(line => ((string?)null, $"dossier[#{line.Index}].en", (Text?)line.Item.Name)),
            .. definition
                .Spans.Index()
                .Select(span => ((string?)null, $"spans[#{span.Index}].en", (Text?)span.Item.Name)),
            .. definition
                .Interrupts.Index()
                .Select(interrupt => ((string?)null, $"interrupts[#{interrupt.Index}].en", (Text?)interrupt.Item.Name)),
            .. definition
                .Nodes.Values.Where(node => node is { Holds: true } or FinishNode or { OnlySends: true })
                .Select(node => ((string?)node.Id, "en.displayText", (Text?)node.Label)),
            .. definition.Nodes.Values.SelectMany(node =>
                node.Texts.Select(text => ((string?)node.Id, text.Path, text.Words))
            ),
            .. drawing.Steps.SelectMany(step =>
                (IEnumerable<(string?, string, Text?)>)
                    [
                        (step.Id, "instructions", step.Instructions),
                        (step.Id, "neutral", step.Neutral),
                        (step.Id, "question", step.Question),
                        (step.Id, "together.name", step.Together?.Name),
                        .. (step.Together?.Same ?? [])
                            .Index()
                            .Select(same =>
                                ((string?)step.Id, $"together.same[#{same.Index}].en", (Text?)same.Item.Label)
                            ),
                        .. (step.Together?.Marks ?? []).Select(mark =>
                            ((string?)step.Id, $"together.marks[{mark.Id}].en", (Text?)mark.Label)
                        ),
                        .. step.Outcomes.SelectMany(outcome =>
                            new[]
                            {
                                ((string?)step.Id, $"outcomes[{outcome.Id}].en", (Text?)outcome.Label),
                                (step.Id, $"outcomes[{outcome.Id}].consequence", outcome.Consequence),
                            }
                        ),
                        .. step.Checks.Select(check =>
                            ((string?)step.Id, $"checks[{check.Id}].en", (Text?)check.Sentence)
                        ),
                        .. Fields(step.Id, "fields", step.Fields),
                    ]
            ),
        ];
        return texts
            .Where(entry => entry.Text is { } text && string.IsNullOrWhiteSpace(text.English))
            .Select(entry =>
                Warning(
                    entry.Node,
                    entry.Path,
                    $"“{entry.Text!.Vi}” chưa có tiếng Anh.",
                    $"“{entry.Text!.Vi}” has no English translation."
                )
            );
    }

    private static IEnumerable<(string?, string, Text?)> Fields(string node, string path, IEnumerable<Field> fields) =>
        fields.SelectMany(field =>
            (IEnumerable<(string?, string, Text?)>)
                [
                    (node, $"{path}[{field.Id}].en", field.Label),
                    (node, $"{path}[{field.Id}].help", field.Help),
                    .. field.Options.Select(option =>
                        ((string?)node, $"{path}[{field.Id}].options[{option.Id}].en", (Text?)option.Label)
                    ),
                    .. field.Fields.IsEmpty ? [] : Fields(node, $"{path}[{field.Id}].fields", field.Fields),
                ]
        );
}
