using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Closes the case with a result.</summary>
public sealed record FinishNode(string Id, Text Label, string Result) : Node(Id, Label)
{
    /// <summary>The result of a case that was withdrawn.</summary>
    public const string Withdrawn = "withdrawn";

    public override string Kind => "finish";
    public override string TypeName => "Elsa.Finish";
    public override ImmutableArray<string> Ports => [];

    // a withdrawal that first notifies others also ends at a finish node
    internal override void Arrive(Run run, Token token, Returned? returned) =>
        run.Finish(Result, withdrawn: Result == Withdrawn);
}

internal static class FinishKind
{
    public static readonly StepKind Kind = new(
        "Elsa.Finish",
        new("Kết thúc", "Finish"),
        new("Đóng hồ sơ với một kết quả.", "Closes the case with a result."),
        (activity, id, label) => new FinishNode(id, label, activity["result"].Input.Text ?? id)
    )
    {
        Icon = "flag",
        Category = StepKind.FlowCategory,
        IsTerminal = true,
        Inputs =
        [
            StepInput.Text(
                "Result",
                InputEditor.Text,
                "Mã kết quả hồ sơ",
                "Result",
                "Mã kết quả; để trống: mã bước",
                "The result ID. Default: the step ID"
            ),
        ],
    };
}
