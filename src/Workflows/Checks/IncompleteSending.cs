using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>A step for another system lacks its connection, a value, or the deadline for the answer.</summary>
internal sealed class IncompleteSending() : ErrorCheck("incomplete-sending")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        graph.Definition.Nodes.Values.SelectMany(node =>
            node is ISendingStep step ? Find(graph, node, step.Sending) : []
        );

    private IEnumerable<DefinitionProblem> Find(WorkflowGraph graph, Node node, Sending sending)
    {
        var at = DescribePlace(node);
        if (!Sending.IsConnectionId(sending.Connection))
            yield return Error(
                node.Id,
                "connection",
                $"{at.Vi}: chưa chọn hệ thống nhận trong danh sách.",
                $"{at.En}: choose a receiving system from the list."
            );
        else if (graph.Facts.Connections?.Contains(sending.Connection) == false)
            yield return Warning(
                node.Id,
                "connection",
                $"{at.Vi}: người vận hành chưa kết nối hệ thống “{sending.Connection}”, nên chưa gửi được.",
                $"{at.En}: the operator has not connected “{sending.Connection}”, so nothing can be delivered."
            );

        var ids = new HashSet<string>();
        foreach (var (index, field) in sending.Fields.Index())
        {
            if (field.Path.Length == 0)
                yield return Error(
                    node.Id,
                    $"sends[#{index}].value",
                    $"{at.Vi}: chưa chọn “{field.Label.Vi}” lấy từ đâu.",
                    $"{at.En}: choose a source for “{field.Label.En}”."
                );
            if (!ids.Add(field.Id))
                yield return Error(
                    node.Id,
                    $"sends[#{index}].id",
                    $"{at.Vi}: hai thông tin gửi đi có cùng mã “{field.Id}”.",
                    $"{at.En}: two outgoing fields have the ID “{field.Id}”."
                );
        }

        if (node is HumanStep { AsksSystem: true, Deadline: null })
            yield return Error(
                node.Id,
                "deadline",
                $"{at.Vi}: chưa có thời hạn chờ trả lời.",
                $"{at.En}: set a deadline for the answer."
            );
        if (node is HumanStep { AsksSystem: true } && !graph.Definition.Map.From(node.Id, HumanStep.Overdue).IsEmpty)
            yield return Error(
                node.Id,
                "deadline",
                $"{at.Vi}: hết hạn thì hồ sơ đi theo “Không có trả lời”. Đề nghị bỏ đường “Quá hạn”.",
                $"{at.En}: after the deadline, the case follows “No answer”. Delete the “Overdue” connection."
            );
    }
}
