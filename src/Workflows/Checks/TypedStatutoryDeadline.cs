using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>Finds a statutory limit that is typed as a number. When the regulation changes, nobody would find it here.</summary>
internal sealed class TypedStatutoryDeadline() : WarningCheck("typed-statutory-deadline")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        graph
            .Steps.Where(step => step.Deadline is { Statutory: true, Lasts.IsEmpty: false })
            .Select(step =>
                Warning(
                    step.Id,
                    "deadline.lasts",
                    $"{DescribePlace(step).Vi}: thời hạn pháp định được nhập bằng số; nên lấy từ quy định để khi văn bản thay đổi thì hạn đổi theo.",
                    $"{DescribePlace(step).En}: the statutory deadline is a fixed number. Use a rule, so that it is "
                        + "updated when the regulation changes."
                )
            );
}
