using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a step at which somebody must decide or answer, but the page shows no facts.</summary>
internal sealed class DecidesBlind() : WarningCheck("decides-blind")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var step in graph.Steps.Where(step => graph.Reachable.Contains(step.Id)))
        {
            if (step.FormWithoutQuestion is { } form && !ShowsFacts(form))
                yield return Warning(
                    step.Id,
                    "fields",
                    $"{DescribePlace(step).Vi}: người được hỏi không thấy hỏi về việc gì. Ghi câu hỏi, hoặc thêm mục chỉ đọc lấy từ hồ sơ.",
                    $"{DescribePlace(step).En}: respondents cannot see what they are being asked. Enter a question, or "
                        + "add a read-only field from the case."
                );
            if (
                step.NeedsFacts
                && !ShowsFacts(step.Fields)
                && !FollowsAForm(step, graph)
                && !FollowsAnInterrupt(step, graph)
            )
                yield return Warning(
                    step.Id,
                    "fields",
                    $"{DescribePlace(step).Vi}: người quyết định không có gì để xem. Thêm mục nhập vào một bước trước đó.",
                    $"{DescribePlace(step).En}: the decision maker has nothing to review. Add a field to an earlier step."
                );
        }
    }

    private static bool ShowsFacts(IEnumerable<Field> fields) =>
        fields.Any(field => field is { ReadOnly: true, Prefill: not null });

    /// <summary>A step after an interrupt has facts to show: the interrupt's reason and the history of the case.</summary>
    private static bool FollowsAnInterrupt(HumanStep step, WorkflowGraph graph) =>
        graph.Definition.Interrupts.Any(interrupt => interrupt.GoTo == step.Id);

    private static bool FollowsAForm(HumanStep step, WorkflowGraph graph) =>
        graph.Steps.Any(earlier =>
            earlier.Id != step.Id
            && (!earlier.Class.IsNeedToKnow() || earlier.SecretUntil is not null || step.Class.IsNeedToKnow())
            && graph.CanReach(earlier.Id, step.Id)
            && (earlier.Campaign is not null || earlier.Fields.Any(field => !field.Private))
        );
}
