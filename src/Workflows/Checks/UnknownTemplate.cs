using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a paper whose template is missing, is unreadable or names a value that is never filled.
/// Also finds a paper printed from a missing step, and a letter that an outcome or interrupt sends but the workflow does not define.
/// </summary>
internal sealed class UnknownTemplate() : ErrorCheck("unknown-template")
{
    private static readonly Text Remedy = new(
        "Đề nghị bỏ trường này khỏi mẫu ở trang Quy định, mục Mẫu văn bản, hoặc sửa lời văn ngay tại bước.",
        "Remove the field from the template under Rules > Paper templates, or edit the wording in the step."
    );

    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        if (graph.Facts.Templates is not { } templates)
            return [];
        var definition = graph.Definition;
        return
        [
            .. graph.Papers.SelectMany(paper =>
                paper
                    .Paper.Of.Where(of =>
                        !definition.Nodes.ContainsKey(of) && definition.Interrupts.All(interrupt => interrupt.Id != of)
                    )
                    .Select(of =>
                        Error(
                            paper.Node,
                            $"{paper.Path}.of",
                            $"Văn bản “{paper.Paper.Name.Vi}” in từ bước không có: “{of}”.",
                            $"The paper “{paper.Paper.Name.En}” is printed from a step that does not exist: “{of}”."
                        )
                    )
            ),
            .. graph
                .Papers.Where(paper => paper.Paper is { Template: not null, Html: null })
                .SelectMany(paper =>
                    CheckTemplate(
                        graph,
                        (paper.Node, $"{paper.Path}.template", paper.Paper),
                        paper.Paper.Template!,
                        templates,
                        []
                    )
                ),
            .. graph.Papers.SelectMany(paper =>
                CheckWording(definition, paper.Node, $"{paper.Path}.wording.text", paper.Paper)
            ),
            .. graph.Papers.SelectMany(paper =>
                CheckHtml(graph, (paper.Node, $"{paper.Path}.html", paper.Paper), templates)
            ),
            .. graph
                .Papers.Where(paper => NeedsUnknownField(paper.Paper, definition))
                .Select(paper =>
                    Error(
                        paper.Node,
                        $"{paper.Path}.needs",
                        $"Văn bản “{paper.Paper.Name.Vi}” cần trường “{paper.Paper.Needs}”, nhưng bước in nó không có trường này.",
                        $"The paper “{paper.Paper.Name.En}” needs the field “{paper.Paper.Needs}”, which its step does not have."
                    )
                ),
            .. LettersOf(definition)
                .Where(letter =>
                    !definition.Papers.Any(paper => paper.Code == letter.Code && paper.IsOf(letter.Of, letter.Outcome))
                )
                .Select(letter =>
                {
                    var sender = NamedField.StepLabel(definition, letter.Of)!;
                    return Error(
                        letter.Node,
                        letter.Path,
                        $"Chưa vẽ văn bản “{letter.Code}” gửi đi ở “{sender.Vi}”.",
                        $"The letter “{letter.Code}”, sent by “{sender.En}”, is not defined."
                    );
                }),
        ];
    }

    private static bool NeedsUnknownField(PrintedPaper paper, Definition definition) =>
        paper.Needs is { } needed
        && paper.Of.Any(step => Mentions.FieldsOf(definition, step).All(field => field.Id != needed));

    private static IEnumerable<(string? Node, string Path, string Of, string Outcome, string Code)> LettersOf(
        Definition definition
    )
    {
        foreach (var step in definition.HumanSteps)
        foreach (var outcome in step.Outcomes)
            if (outcome.Document is { } code)
                yield return (step.Id, $"outcomes[{outcome.Id}].document", step.Id, outcome.Id, code);
        foreach (var (index, interrupt) in definition.Interrupts.Index())
            if (interrupt.Document is { } code)
                yield return (null, $"interrupts[#{index}].document", interrupt.Id, interrupt.Id, code);
    }

    private IEnumerable<DefinitionProblem> CheckWording(
        Definition definition,
        string? node,
        string path,
        PrintedPaper paper
    )
    {
        var unknown = paper.Wording?.Paths.Except(PaperWording.FieldsOf(definition, paper).Select(field => field.Path))
            ?? [];
        return from field in unknown
            let label = LabelOf(definition, paper, field)
            select Error(
                node,
                path,
                $"Văn bản “{paper.Name.Vi}” không in được trường “{label.Vi}”. Đề nghị xóa chỗ ghi trong dấu {{ }} rồi chèn lại từ danh sách.",
                $"The paper “{paper.Name.En}” cannot print the field “{label.En}”. Remove the text in {{ }} and choose a field from the list."
            );
    }

    private static Text LabelOf(Definition definition, PrintedPaper paper, string path)
    {
        var readsPrintingStep = path.StartsWith("step.", StringComparison.Ordinal) && paper.Of.Length > 0;
        return NamedField.LabelOf(definition, readsPrintingStep ? paper.Of[0] + path["step".Length..] : path);
    }

    private IEnumerable<DefinitionProblem> CheckHtml(
        WorkflowGraph graph,
        (string? Node, string Path, PrintedPaper Paper) location,
        IReadOnlyDictionary<string, PaperTemplate> templates
    )
    {
        var (node, path, paper) = location;
        if (paper.Html is not { } html)
            return [];
        var name = paper.Template ?? TemplateTexts.DefaultTemplate;
        if (graph.Facts.TemplateTexts?.With(name, html).FindFault(name) is { } unprintable)
            return [ErrorOf(unprintable)];
        var template = PaperTemplate.Read(html);
        var unknown = template
            .Places.Where(place => !PaperWords.IsKnownPath(graph.Definition, paper, place))
            .Select(place => (place.Line, Label: LabelOf(graph.Definition, paper, place.Path)))
            .Select(place => new TemplateFault(
                place.Line,
                $"quy trình không có trường “{place.Label.Vi}”. Đề nghị xóa đi hoặc chèn trường khác.",
                $"the procedure has no field “{place.Label.En}”. Remove it, or insert another."
            ));
        return
        [
            .. template.Faults.Concat(TemplateHtml.FindFaults(html)).Concat(unknown).Select(ErrorOf),
            .. template.Parts.SelectMany(part => CheckTemplate(graph, location, part.Name, templates, [])),
        ];

        DefinitionProblem ErrorOf(TemplateFault fault) =>
            Error(node, path, $"Văn bản “{paper.Name.Vi}”: {fault.Vi}", $"The paper “{paper.Name.En}”: {fault.En}");
    }

    private IEnumerable<DefinitionProblem> CheckTemplate(
        WorkflowGraph graph,
        (string? Node, string Path, PrintedPaper Paper) location,
        string name,
        IReadOnlyDictionary<string, PaperTemplate> templates,
        HashSet<string> seen
    )
    {
        var (node, path, paper) = location;
        if (!templates.TryGetValue(name, out var template))
        {
            yield return Error(
                node,
                path,
                $"Mẫu của văn bản “{paper.Name.Vi}” không có. Chọn mẫu khác trong danh sách.",
                $"The template for “{paper.Name.En}” does not exist. Choose another from the list."
            );
            yield break;
        }
        if (!seen.Add(name))
            yield break;
        var displayName = graph.Facts.TemplateName(name) ?? new(name);
        foreach (var fault in template.Faults)
            yield return Error(
                node,
                path,
                $"Mẫu “{displayName.Vi}”, dòng {fault.Line}: {fault.Vi}",
                $"Template “{displayName.En}”, line {fault.Line}: {fault.En}"
            );
        // A release may add an optional passage to a template that earlier versions of a workflow share. Those versions
        // print without the passage.
        var unknown = template.Places.Where(IsUnknown).Where(place => !place.Conditions.Any(IsUnknown));
        foreach (var place in unknown.OrderBy(place => place.OpensBlock).DistinctBy(place => place.Path))
        {
            var label = LabelOf(graph.Definition, paper, place.Path);
            var vi =
                $"Mẫu “{displayName.Vi}” của văn bản “{paper.Name.Vi}”, dòng {place.Line}: không có trường “{label.Vi}”.";
            var en =
                $"Template “{displayName.En}” of the paper “{paper.Name.En}”, line {place.Line}: there is no field “{label.En}”.";
            yield return place.OpensBlock
                ? Warning(
                    node,
                    path,
                    $"{vi} Văn bản được in như khi trường này để trống.",
                    $"{en} The paper prints as if it were empty."
                )
                : Error(node, path, $"{vi} {Remedy.Vi}", $"{en} {Remedy.En}");
        }
        foreach (
            var problem in template.Parts.SelectMany(part => CheckTemplate(graph, location, part.Name, templates, seen))
        )
            yield return problem;

        bool IsUnknown(TemplatePlace place) => !PaperWords.IsKnownPath(graph.Definition, paper, place);
    }
}
