using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Gathers the tokens of a scope. See docs/reference/engine.md#tokens.</summary>
public sealed record FlowJoin(string Id, Text Label, JoinMode Mode) : Node(Id, Label)
{
    public override string Kind => "join";
    public override string TypeName => "Elsa.FlowJoin";

    /// <summary>The token stays here until the required branches have arrived.</summary>
    internal override void Arrive(Run run, Token token, Returned? returned) { }
}

public enum JoinMode
{
    WaitAllActive,
    WaitAll,
    WaitAny,
}

internal static class FlowJoinKind
{
    public static readonly StepKind Kind = new(
        "Elsa.FlowJoin",
        new("Gộp nhánh", "Join"),
        new("Chờ các nhánh song song.", "Waits for parallel branches."),
        (activity, id, label) =>
            new FlowJoin(
                id,
                label,
                Enum.Parse<JoinMode>(StepReader.ReadMode(activity["mode"].Input, [.. Enum.GetNames<JoinMode>()]))
            )
    )
    {
        Icon = "merge",
        Category = StepKind.FlowCategory,
        Ports = StepKind.Done,
        Inputs =
        [
            StepInput.Choice(
                "Mode",
                "Cách chờ",
                "Mode",
                "Chờ nhánh nào",
                "Which branches to wait for",
                (nameof(JoinMode.WaitAllActive), new("1. Mọi nhánh còn chạy", "1. All active branches")),
                (nameof(JoinMode.WaitAll), new("2. Mọi nhánh", "2. All branches")),
                (nameof(JoinMode.WaitAny), new("3. Nhánh đầu tiên", "3. First branch"))
            ) with
            {
                IsWrapped = true,
                DefaultValue = nameof(JoinMode.WaitAllActive),
            },
        ],
    };
}
