using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Opens a scope and puts one token on each branch.</summary>
public sealed record FlowFork(string Id, Text Label, ImmutableArray<string> Branches) : Node(Id, Label)
{
    public override string Kind => "fork";
    public override string TypeName => "Elsa.FlowFork";
    public override ImmutableArray<string> Ports => Branches;
    internal override IEnumerable<ImmutableArray<string>> PortCombinations => [Branches];

    internal override void Arrive(Run run, Token token, Returned? returned) => run.Branch(token, Branches, token.From);
}

internal static class FlowForkKind
{
    public static readonly StepKind Kind = new(
        "Elsa.FlowFork",
        new("Tách nhánh song song", "Fork"),
        new("Mở các nhánh đi song song.", "Starts parallel branches."),
        (activity, id, label) => new FlowFork(id, label, activity["branches"].Input.Texts)
    )
    {
        Icon = "git-fork",
        Category = StepKind.FlowCategory,
        Inputs =
        [
            new(
                "Branches",
                "Object",
                new("Các nhánh", "Branches"),
                new("Mỗi nhánh một cổng", "Each branch has its own path"),
                "dynamic-outcomes",
                true
            )
            {
                Syntax = "Object",
                Editor = InputEditor.Branches,
            },
        ],
    };
}
