using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a step that would send restricted or private data to another system.</summary>
internal sealed class SecretSentOut() : ErrorCheck("secret-sent-out")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        graph.Definition.Nodes.Values.SelectMany(node =>
            node is ISendingStep step ? Find(graph.Definition, node, step.Sending) : []
        );

    private IEnumerable<DefinitionProblem> Find(Definition definition, Node node, Sending sending)
    {
        if (OutgoingContent.IsRestrictedStep(definition, node.Id))
            yield return Error(
                node.Id,
                "connection",
                $"{DescribePlace(node).Vi}: không gửi được từ hồ sơ hạn chế người biết, hoặc ngay sau một bước có nội dung hạn chế.",
                $"{DescribePlace(node).En}: data cannot be sent from a restricted case, or directly after a restricted step."
            );
        foreach (var field in sending.Fields.Where(field => field.Path.Length > 0))
            if (OutgoingContent.IsRestricted(definition, field.Path))
                yield return Error(
                    node.Id,
                    $"sends[{field.Id}].value",
                    $"{DescribePlace(node).Vi}: “{field.Label.Vi}” là thông tin riêng hoặc hạn chế người biết, không được gửi đi.",
                    $"{DescribePlace(node).En}: “{field.Label.En}” is personal or restricted and cannot be sent."
                );
            else if (!OutgoingContent.IsSendable(definition, field.Path))
                yield return Error(
                    node.Id,
                    $"sends[{field.Id}].value",
                    $"{DescribePlace(node).Vi}: không gửi được “{field.Label.Vi}”. Đề nghị chọn một trường của biểu mẫu (trừ tệp), kết quả của bước, số văn bản hoặc thông tin chung của hồ sơ.",
                    $"{DescribePlace(node).En}: “{field.Label.En}” cannot be sent. Choose a form field (not a file), an "
                        + "outcome, a paper number or a basic case detail."
                );
    }
}
