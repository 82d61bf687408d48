namespace Procedures.Steps;

/// <summary>Where a case begins.</summary>
public sealed record StartNode(string Id, Text Label) : Node(Id, Label)
{
    public override string Kind => "start";
    public override string TypeName => "Elsa.Start";
}

internal static class StartKind
{
    public static readonly StepKind Kind = new(
        "Elsa.Start",
        new("Bắt đầu", "Start"),
        new("Nơi hồ sơ bắt đầu.", "Where a case begins."),
        (_, id, label) => new StartNode(id, label)
    )
    {
        Icon = "play",
        Category = StepKind.FlowCategory,
        IsStart = true,
        Ports = StepKind.Done,
    };
}
