using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a step that lacks its main setting, such as a decision without a condition. It is an error only if no case
/// could pass the step.
/// </summary>
internal sealed class UnfinishedStep() : ErrorCheck("unfinished-step")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        graph.Definition.Nodes.Values.Select(ProblemOf).OfType<DefinitionProblem>().Concat(CheckComparisons(graph));

    /// <summary>
    /// Finds comparisons without a value, which would never hold. The designer stores no value if it cannot read the
    /// typed number.
    /// </summary>
    private IEnumerable<DefinitionProblem> CheckComparisons(WorkflowGraph graph) =>
        from mention in graph.Mentions
        from comparison in mention.Condition?.Comparisons([]) ?? []
        where
            comparison.Of
                is {
                    Operator: Operator.AtLeast or Operator.AtMost or Operator.MoreThan or Operator.LessThan,
                    Value: LiteralTerm { Value.IsEmpty: true }
                }
        select Error(
            mention.Node,
            mention.Path,
            $"{DescribePlace(graph, mention.Node).Vi}: điều kiện chưa có giá trị để so sánh.",
            $"{DescribePlace(graph, mention.Node).En}: enter the value to compare with."
        );

    private DefinitionProblem? ProblemOf(Node node) =>
        node switch
        {
            Vote { Quorum: "" } => Error(
                node.Id,
                "quorum",
                $"{DescribePlace(node).Vi}: đề nghị chọn “{VoteInputs.Quorum.Label.Vi}”. Thiếu mục này thì không nhập được kết quả biểu quyết.",
                $"{DescribePlace(node).En}: choose the quorum. Without it nobody can enter the vote."
            ),
            FlowDecision { Condition: All { Conditions.IsEmpty: true } } => WarningAt(
                node,
                "condition",
                "đề nghị đặt điều kiện. Hiện mọi hồ sơ đều đi theo nhánh “Đúng”.",
                "set a condition. Every case currently follows “Yes”."
            ),
            FlowSwitch { Cases.IsEmpty: true } => WarningAt(
                node,
                "cases",
                "đề nghị thêm các trường hợp. Hiện mọi hồ sơ đều đi theo nhánh “Còn lại”.",
                "add branches. Every case currently follows “Otherwise”."
            ),
            WaitStep { Until: PathTerm { Path: "today" } } => WarningAt(
                node,
                "until",
                "đề nghị chọn ngày phải chờ tới. Hiện hồ sơ đi tiếp ngay.",
                "choose the date to wait until. Cases currently continue immediately."
            ),
            RegisterChange { Effects.IsEmpty: true } => WarningAt(
                node,
                "effects",
                "đề nghị chọn thay đổi cần ghi vào danh sách.",
                "choose what changes in the register."
            ),
            _ => null,
        };

    private DefinitionProblem WarningAt(Node node, string path, string vi, string en) =>
        Warning(node.Id, path, $"{DescribePlace(node).Vi}: {vi}", $"{DescribePlace(node).En}: {en}");
}
