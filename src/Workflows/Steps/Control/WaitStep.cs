using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Waits until a day computed from the case.</summary>
public sealed record WaitStep(string Id, Text Label, Term Until) : Node(Id, Label)
{
    public override string Kind => "wait";
    public const string Due = "due";

    public override ImmutableArray<string> Ports => [Due];
    public override bool Holds => true;

    internal override Term WaitsUntil => Until;
    public override IEnumerable<Use> Uses => Use.Term("until", Until);

    internal override void Arrive(Run run, Token token, Returned? returned) => run.Timers.StartWait(token, this);
}

internal static class WaitKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Wait",
        new("Chờ", "Wait"),
        new(
            "Chờ tới một ngày tính từ hồ sơ, ví dụ 12 tháng sau ngày kết nạp.",
            "Waits until a date calculated from the case."
        ),
        (activity, id, label) => new WaitStep(id, label, StepReader.RequiredTerm(activity["until"].Input))
    )
    {
        Icon = "hourglass",
        Ports = [new(WaitStep.Due, new("Đến hạn", "Due"))],
        Inputs =
        [
            StepInput.Json(
                "Until",
                InputEditor.Term,
                "Chờ tới ngày",
                "Wait until",
                "Đường dẫn tới một ngày, hoặc phép tính: {\"addMonths\": [\"ceremony.heldOn\", 12]}",
                "A date field or a calculation"
            ),
        ],
    };
}
