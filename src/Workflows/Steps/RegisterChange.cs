using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Changes the register as of a date.</summary>
public sealed record RegisterChange(string Id, Text Label, ImmutableArray<Effect> Effects) : Node(Id, Label)
{
    public override string Kind => "register-change";

    public override bool ChangesRegister => true;
    public override IEnumerable<Use> Uses => Use.Effects("effects", Effects);

    internal override void Arrive(Run run, Token token, Returned? returned)
    {
        if (run.Effects.ChangeRegister(token, Id, Effects, run.Values()))
            base.Arrive(run, token, returned);
    }
}

internal static class RegisterChangeKind
{
    public static readonly StepKind Kind = new(
        "Procedures.RegisterChange",
        new("Cập nhật danh sách", "Register change"),
        new("Thay đổi danh sách đảng viên kể từ một ngày.", "Changes the register as of a date."),
        (activity, id, label) => new RegisterChange(id, label, StepReader.ReadEffects(activity["effects"].Input))
    )
    {
        Icon = "database",
        Ports = StepKind.Done,
        Inputs =
        [
            StepInput.Json(
                "Effects",
                InputEditor.Effects,
                "Thay đổi",
                "Changes",
                "[{\"kind\": …, …}]",
                "What changes in the register"
            ),
        ],
    };
}
