using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>Finds an expression in a script language. Scripts never run here: conditions are rows, and everything else is a value.</summary>
internal sealed class ScriptExpression() : ErrorCheck(DefinitionProblem.Script)
{
    private static readonly string[] Allowed = ["Literal", "Object", "Condition"];

    /// <summary>Reports scripts both in inputs that are read and in properties that are ignored.</summary>
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        [
            .. graph.Document.Problems.Where(problem => problem.Check == Id).Select(JsonPaths.WithRelativePath),
            .. ((graph.Document.Json["root"] as JsonObject)?["activities"] as JsonArray ?? [])
                .OfType<JsonObject>()
                .Where(step => step["id"] is JsonValue)
                .SelectMany(step =>
                    ScriptsIn(step, "")
                        .Select(found => Error(step["id"]!.ToString(), found.Path, found.Message.Vi, found.Message.En))
                ),
        ];

    private static IEnumerable<(string Path, Text Message)> ScriptsIn(JsonNode? node, string path) =>
        node switch
        {
            JsonObject item => item.SelectMany(pair =>
                pair.Key == "expression"
                && pair.Value is JsonObject expression
                && TypeOf(expression) is { } type
                && !Allowed.Contains(type)
                    ? [($"{path}expression.type", Source.UnsupportedScript(type))]
                    : ScriptsIn(pair.Value, $"{path}{pair.Key}.")
            ),
            JsonArray list => list.Index().SelectMany(item => ScriptsIn(item.Item, $"{path[..^1]}[#{item.Index}].")),
            _ => [],
        };

    private static string? TypeOf(JsonObject expression) =>
        expression["type"] is JsonValue type && type.GetValueKind() == JsonValueKind.String ? type.ToString() : null;
}
