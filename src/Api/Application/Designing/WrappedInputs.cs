using Procedures.Steps;

namespace Procedures.Api.Application.Designing;

/// <summary>
/// The inputs that Elsa keeps as expressions: conditions, branches and modes. A file may give them bare, but Studio
/// then shows an empty field. Studio edits a condition as text, and we store it as an object.
/// </summary>
public static class WrappedInputs
{
    private const string Condition = "Condition";

    /// <summary>Wraps the bare values of all steps, for an editor.</summary>
    public static void Wrap(JsonObject root)
    {
        foreach (var activity in IncomingDefinition.Activities(root))
        foreach (var input in StepKinds.Find(IncomingDefinition.Text(activity["type"]) ?? "")?.Inputs ?? [])
        {
            var value = activity[input.Property];
            if (input.IsWrapped && value is not null && InnerExpression(value) is null)
                activity[input.Property] = Wrapped(ExpressionOf(value, input.Syntax));
            foreach (var branch in CasesOf(input, value))
                if (branch["condition"] is { } condition)
                    branch["condition"] = ExpressionOf(condition, Condition);
        }
    }

    internal static JsonObject Wrapped(JsonObject expression) =>
        new() { ["typeName"] = null, ["expression"] = expression };

    /// <summary>
    /// Parses the conditions in an input, and removes the empty properties that Studio adds around them.
    /// </summary>
    internal static void Normalise(StepInput input, JsonNode value)
    {
        if (input.IsWrapped && InnerExpression(value) is { } expression)
        {
            RemoveIfNull(value.AsObject(), "memoryReference");
            if (input.Syntax == Condition)
                ParseCondition(expression);
        }
        foreach (var branch in CasesOf(input, value))
        {
            RemoveIfNull(branch, "activity");
            if (branch["condition"] is JsonObject condition && IsExpression(condition))
                ParseCondition(condition);
        }
    }

    private static void ParseCondition(JsonObject expression)
    {
        var text = IncomingDefinition.Text(expression["value"]);
        if (text is null || IncomingDefinition.ParseOrNull(text) is not { } condition || condition is JsonValue)
            return;
        expression["type"] = Condition;
        expression["value"] = condition;
    }

    private static JsonObject ExpressionOf(JsonNode value, string syntax)
    {
        if ((InnerExpression(value) ?? value) is JsonObject expression && IsExpression(expression))
            return expression.DeepClone().AsObject();
        return new()
        {
            ["type"] = syntax,
            ["value"] = syntax == "Object" ? ElsaFormat.Compact(value) : value.DeepClone(),
        };
    }

    private static JsonObject? InnerExpression(JsonNode value) => (value as JsonObject)?["expression"] as JsonObject;

    private static bool IsExpression(JsonObject value) =>
        IncomingDefinition.Text(value["type"]) is not null && value.ContainsKey("value");

    private static IEnumerable<JsonObject> CasesOf(StepInput input, JsonNode? value) =>
        input.Editor == InputEditor.Cases && value is JsonArray cases ? cases.OfType<JsonObject>() : [];

    private static void RemoveIfNull(JsonObject owner, string name)
    {
        if (owner[name] is null)
            owner.Remove(name);
    }
}
