using Procedures.Definitions;

namespace Procedures.Steps;

public record Intake(string Id, Text Label) : HumanStep(Id, Label)
{
    public override string Kind => "intake";
    public override bool Opens => true;
}

internal static class IntakeKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Intake",
        new("Tiếp nhận hồ sơ", "Intake"),
        new(
            "Mở hồ sơ: biểu mẫu đầu tiên, người hoặc tổ chức được xét, danh mục giấy tờ.",
            "Opens the case with its first form, subject and dossier checklist."
        ),
        (activity, id, label) => StepReader.ReadHumanStep(activity, new Intake(id, label), Kind!)
    )
    {
        Icon = "inbox",
        IsHuman = true,
        DrawsOutcomes = true,
        Outcomes =
        [
            new("accept", new("Tiếp nhận", "Accept")),
            new("supplement", new("Yêu cầu bổ sung", "Request more papers"))
            {
                Supplement = true,
                CommentRequired = true,
                ReturnsToItself = true,
            },
            new("refuse", new("Từ chối", "Reject")) { CommentRequired = true },
        ],
        Ports = StepKind.Overdue,
        Inputs = [.. StepKind.HumanInputs, StepKind.OutcomesInput],
    };
}
