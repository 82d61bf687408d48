using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a paper that would be empty: it has no template, so it prints the form of its step, and that form asks for no content.</summary>
internal sealed class EmptyPaper() : WarningCheck("empty-paper")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        graph
            .Steps.Where(IssuesEmptyPaper)
            .Select(step =>
                Warning(
                    step.Id,
                    "document",
                    $"{DescribePlace(step).Vi}: văn bản in ra sẽ không có nội dung. Đề nghị soạn nội dung, chọn mẫu văn bản, hoặc thêm trường vào biểu mẫu của bước.",
                    $"{DescribePlace(step).En}: the printed paper will have no content. Write its text, choose a template, or add fields to the step's form."
                )
            );

    private static bool IssuesEmptyPaper(HumanStep step) =>
        step.Issues is { Wording: { } wording }
            ? string.IsNullOrWhiteSpace(wording.Body)
            : step.Issues is { Html: null, Template: null or TemplateTexts.DefaultTemplate } paper
                && step.Fields.All(field =>
                    field.Id == paper.NumberField || field.Id == paper.DateField || field.Type == FieldType.File
                );
}
