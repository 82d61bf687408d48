using Procedures.Definitions;
using Procedures.Papers;

namespace Procedures.Checks;

/// <summary>Finds a paper whose fixed text says that something happened, whatever was entered.</summary>
internal sealed class ClaimedEvent() : WarningCheck("claimed-event")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        from drawn in graph.Papers
        let text = TextOf(drawn.Paper, graph.Facts)
        from claim in text.Claims.Distinct()
        select Warning(
            drawn.Node,
            $"{drawn.Path}.{text.Property}",
            $"Văn bản “{drawn.Paper.Name.Vi}” luôn in “{claim}”, dù không ai xác nhận việc đó. "
                + "Nên hỏi ở biểu mẫu của bước, rồi in theo câu trả lời.",
            $"The paper “{drawn.Paper.Name.En}” always prints “{claim}”, although nobody confirms that event. "
                + "Ask in the step's form, and print the answer."
        );

    private static (string Property, IEnumerable<string> Claims) TextOf(PrintedPaper paper, CheckFacts facts) =>
        paper switch
        {
            { Wording: { } wording } => ("wording.text", EventClaims.Find(wording.Body)),
            { Html: { } html } => ("html", ClaimsOf(PaperTemplate.Read(html), facts, [])),
            _ => ("template", ClaimsOf(paper.Template ?? TemplateTexts.DefaultTemplate, facts, [])),
        };

    private static string[] ClaimsOf(string name, CheckFacts facts, HashSet<string> seen) =>
        seen.Add(name) && facts.Templates?.GetValueOrDefault(name) is { } template
            ? ClaimsOf(template, facts, seen)
            : [];

    private static string[] ClaimsOf(PaperTemplate template, CheckFacts facts, HashSet<string> seen) =>
        [.. template.Claims, .. template.Parts.SelectMany(part => ClaimsOf(part.Name, facts, seen))];
}
