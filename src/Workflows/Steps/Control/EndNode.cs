using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Consumes its token; the case goes on with the others.</summary>
public sealed record EndNode(string Id, Text Label) : Node(Id, Label)
{
    public override string Kind => "end";
    public override string TypeName => "Elsa.End";
    public override ImmutableArray<string> Ports => [];

    internal override void Arrive(Run run, Token token, Returned? returned) => run.Emit(new TokenConsumed(token.Id));
}

internal static class EndKind
{
    public static readonly StepKind Kind = new(
        "Elsa.End",
        new("Hết nhánh", "End of branch"),
        new(
            "Nhánh dừng ở đây; hồ sơ đi tiếp bằng các nhánh khác. Muốn dừng cả hồ sơ, hãy dùng Kết thúc.",
            "Ends this branch while the others continue. To close the whole case, use Finish."
        ),
        (_, id, label) => new EndNode(id, label)
    )
    {
        Icon = "circle-stop",
        Category = StepKind.FlowCategory,
        IsTerminal = true,
    };
}
