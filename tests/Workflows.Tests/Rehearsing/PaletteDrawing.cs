using System.Text.Json.Nodes;
using Procedures.Steps;
using Procedures.Workflows.Tests.Running;

namespace Procedures.Workflows.Tests.Rehearsing;

/// <summary>Draws as a clerk does: steps as they come from the palette, a few fields, and lines that are sometimes unwise.</summary>
internal sealed class PaletteDrawing(Random dice, IReadOnlyList<StepKind> kinds)
{
    public static readonly StepKind[] Palette =
    [
        .. StepKinds.All.Where(kind => kind is { IsStart: false, IsTerminal: false }),
    ];

    /// <param name="edits">false: nothing is changed in any step, and every line leads to the next one</param>
    public WorkflowBuilder Draw(string subject, bool edits)
    {
        var drawn = new WorkflowBuilder().With("subject", $"\"{subject}\"").With("matter", "\"own\"");
        foreach (var (at, kind) in kinds.Index())
        {
            var content = JsonNode.Parse(kind.Fresh ?? "{}")!.AsObject();
            if (edits)
                Edit(content, at);
            drawn.Activity(Id(at), kind.TypeName, content.ToJsonString());
        }
        drawn.Finish(Id(kinds.Count));
        var nodes = drawn.Read(broken: true).Nodes;
        foreach (var (at, kind) in kinds.Index())
        {
            var needNoLine = kind
                .Outcomes.Where(outcome => outcome.ReturnsToItself || outcome.GoesBack)
                .Select(outcome => outcome.Id);
            foreach (var (number, port) in nodes[Id(at)].Ports.Except([HumanStep.Overdue, .. needNoLine]).Index())
                drawn.Line(Id(at), port, Id(edits && number > 0 ? dice.Next(kinds.Count + 1) : at + 1));
        }
        return drawn;
    }

    private void Edit(JsonObject content, int at)
    {
        var tasks = Enumerable.Range(0, at).Where(earlier => kinds[earlier].ShortName == "Task").ToArray();
        var source = tasks.Length == 0 || dice.Next(4) == 0 ? null : Id(tasks[dice.Next(tasks.Length)]);
        switch (kinds[at].ShortName)
        {
            case "Task":
                content["fields"] = new JsonArray(Field("day", "date"), Field("days", "number"));
                break;
            case "Wait" when source is not null:
                content["until"] = $"{source}.day";
                break;
            case "FlowDecision" when source is not null:
                content["condition"] = JsonNode.Parse($$"""{"field":"{{source}}.days","op":"at-most","value":30}""");
                break;
        }
    }

    private JsonObject Field(string id, string type) =>
        new()
        {
            ["id"] = id,
            ["type"] = type,
            ["vi"] = id,
            ["future"] = true,
            ["required"] = dice.Next(3) > 0,
        };

    private static string Id(int at) => $"step-{at}";
}
