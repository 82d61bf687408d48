using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>
/// Takes the port of the first condition that is met, or of all that are met. If none is met, it takes
/// <see cref="Default"/>.
/// </summary>
public sealed record FlowSwitch(string Id, Text Label, ImmutableArray<SwitchCase> Cases, bool MatchAny)
    : Node(Id, Label)
{
    public override string Kind => "switch";
    public override string TypeName => "Elsa.FlowSwitch";
    public const string Default = "Default";

    /// <summary>With more cases than this, not every combination is tried.</summary>
    private const int MaxCombinedCases = 4;

    public override ImmutableArray<string> Ports => [.. Cases.Select(branch => branch.Port), Default];
    public override IEnumerable<Use> Uses =>
        Cases.SelectMany(branch => Use.Condition($"cases[{branch.Port}].condition", branch.Condition));

    /// <summary>
    /// Returns the combinations of ports to try. When many cases may match together, it tries only each case alone and all of them at once.
    /// </summary>
    internal override IEnumerable<ImmutableArray<string>> PortCombinations =>
        !MatchAny || Cases.Length < 2 ? base.PortCombinations
        : Cases.Length <= MaxCombinedCases
            ?
            [
                [Default],
                .. SubsetsOf([.. Cases.Select(branch => branch.Port)]),
            ]
        : [.. base.PortCombinations, [.. Cases.Select(branch => branch.Port)]];

    /// <summary>Returns every non-empty subset of the ports.</summary>
    private static IEnumerable<ImmutableArray<string>> SubsetsOf(ImmutableArray<string> ports) =>
        Enumerable
            .Range(1, (1 << ports.Length) - 1)
            .Select(bits => ports.Where((_, at) => (bits >> at & 1) != 0).ToImmutableArray());

    internal override void Arrive(Run run, Token token, Returned? returned) =>
        run.TakeRoute(token, ChooseRoute(run.Values()));

    internal override ImmutableArray<string> ChooseRoute(IValues values)
    {
        ImmutableArray<string> matches =
        [
            .. Cases.Where(branch => branch.Condition.Holds(values)).Select(branch => branch.Port),
        ];
        if (matches.IsEmpty)
            matches = [Default];
        return MatchAny ? matches : [matches[0]];
    }
}

public sealed record SwitchCase(string Port, Condition Condition);

internal static class FlowSwitchKind
{
    public static readonly StepKind Kind = new(
        "Elsa.FlowSwitch",
        new("Chọn nhánh", "Switch"),
        new(
            "Nhiều trường hợp, mỗi trường hợp một cổng; không có trường hợp nào đúng thì đi lối “Còn lại”.",
            "Chooses a path by condition, or follows “Otherwise” if none is met."
        ),
        (activity, id, label) =>
            new FlowSwitch(
                id,
                label,
                [.. activity["cases"].Input.Items.Select(Case)],
                StepReader.ReadMode(activity["mode"].Input, "MatchFirst", "MatchAny") == "MatchAny"
            )
    )
    {
        Icon = "shuffle",
        Category = StepKind.FlowCategory,
        Ports = [new(FlowSwitch.Default, new("Còn lại", "Otherwise"))],
        Inputs =
        [
            new(
                "Cases",
                "Object",
                new("Các trường hợp", "Conditions"),
                new("Mỗi trường hợp một cổng", "Each condition has its own path"),
                "flow-switch-editor",
                false
            )
            {
                Syntax = "Condition",
                Editor = InputEditor.Cases,
            },
            StepInput.Choice(
                "Mode",
                "Cách chọn",
                "Mode",
                "Trường hợp đúng đầu tiên, hoặc mọi trường hợp đúng",
                "Follow the first matching condition, or all of them",
                ("MatchFirst", new("1. Đúng đầu tiên", "1. First match")),
                ("MatchAny", new("2. Mọi trường hợp đúng", "2. All matches"))
            ) with
            {
                IsWrapped = true,
                DefaultValue = "MatchFirst",
            },
        ],
    };

    private static SwitchCase Case(Source source) =>
        new(source["label"].RequiredText("label"), StepReader.RequiredCondition(source["condition"].Input));
}
