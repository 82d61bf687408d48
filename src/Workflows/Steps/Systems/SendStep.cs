using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Sends fields to another system. The case goes on at once.</summary>
public sealed record SendStep(string Id, Text Label, Sending Sending) : Node(Id, Label), ISendingStep
{
    public override string Kind => "send";

    public override bool OnlySends => true;

    public override IEnumerable<Use> Uses => Sending.Uses;

    internal override void Arrive(Run run, Token token, Returned? returned) => run.Systems.Send(token, this);
}

internal static class SendKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Send",
        new("Gửi sang hệ thống khác", "Send to another system"),
        new(
            "Gửi thông tin đã chọn sang một hệ thống khác rồi đi tiếp.",
            "Sends the selected fields to another system and continues."
        ),
        (activity, id, label) => new SendStep(id, label, Sending.Read(activity))
    )
    {
        Icon = "network",
        Ports = StepKind.Done,
        Inputs = Sending.Inputs,
    };
}
