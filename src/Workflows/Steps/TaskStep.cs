using Procedures.Definitions;

namespace Procedures.Steps;

public record TaskStep(string Id, Text Label) : HumanStep(Id, Label)
{
    public override string Kind => "task";
}

internal static class TaskKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Task",
        new("Thực hiện", "Task"),
        new(
            "Một người làm một việc và điền biểu mẫu; kết quả do người vẽ đặt.",
            "The assignee carries out a task and fills in a form. You define the outcomes."
        ),
        (activity, id, label) => StepReader.ReadHumanStep(activity, new TaskStep(id, label), Kind!)
    )
    {
        Icon = "clipboard-pen",
        IsHuman = true,
        DrawsOutcomes = true,
        Outcomes = [new("done", new("Xong", "Done"))],
        Ports = StepKind.Overdue,
        Inputs = [.. StepKind.HumanInputs, StepKind.OutcomesInput],
    };
}
