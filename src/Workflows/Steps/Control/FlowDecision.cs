using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Takes the port True or False.</summary>
public sealed record FlowDecision(string Id, Text Label, Condition Condition) : Node(Id, Label)
{
    public override string Kind => "decision";
    public override string TypeName => "Elsa.FlowDecision";
    public override ImmutableArray<string> Ports => ["True", "False"];
    public override IEnumerable<Use> Uses => Use.Condition("condition", Condition);

    internal override ImmutableArray<string> ChooseRoute(IValues values) =>
        [Condition.Holds(values) ? "True" : "False"];

    internal override void Arrive(Run run, Token token, Returned? returned) =>
        run.TakeRoute(token, ChooseRoute(run.Values()));
}

internal static class FlowDecisionKind
{
    public static readonly StepKind Kind = new(
        "Elsa.FlowDecision",
        new("Rẽ nhánh", "Branch"),
        new("Một câu hỏi: có hay không.", "Chooses a path based on a yes/no condition."),
        (activity, id, label) => new FlowDecision(id, label, StepReader.RequiredCondition(activity["condition"].Input))
    )
    {
        Icon = "split",
        Category = StepKind.FlowCategory,
        Ports = [new("True", new("Đúng", "Yes")), new("False", new("Không", "No"))],
        Inputs =
        [
            new(
                "Condition",
                "Boolean",
                new("Điều kiện", "Condition"),
                new("Các dòng: trường, so sánh, giá trị", "Rows: field, comparison, value"),
                "json-editor",
                true
            )
            {
                Syntax = "Condition",
                Editor = InputEditor.Condition,
            },
        ],
    };
}
