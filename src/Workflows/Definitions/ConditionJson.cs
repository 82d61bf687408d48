namespace Procedures.Definitions;

/// <summary>Reads conditions from a definition.</summary>
internal static class ConditionJson
{
    private static readonly (Operator Operator, string Name)[] Operators =
    [
        (Operator.Is, "is"),
        (Operator.IsNot, "is-not"),
        (Operator.AtLeast, "at-least"),
        (Operator.AtMost, "at-most"),
        (Operator.MoreThan, "more-than"),
        (Operator.LessThan, "less-than"),
        (Operator.In, "in"),
        (Operator.NotIn, "not-in"),
        (Operator.IsEmpty, "is-empty"),
        (Operator.IsNotEmpty, "is-not-empty"),
    ];

    public static string NameOf(Operator @operator) => Operators.First(pair => pair.Operator == @operator).Name;

    public static Condition Parse(JsonElement json, string path)
    {
        if (json.ValueKind != JsonValueKind.Object)
            throw new DefinitionException(path, "Cần một điều kiện.", "Enter a condition.");
        if (json.TryGetProperty("all", out var all))
            return new All(ParseList(all, $"{path}.all"));
        if (json.TryGetProperty("any", out var any))
            return new Any(ParseList(any, $"{path}.any"));
        if (json.TryGetProperty("not", out var not))
            return new Not(Parse(not, $"{path}.not"));
        if (json.TryGetProperty("each", out var each))
            return new Each(TermJson.ParseText(each, $"{path}.each"), ParseRowCondition(json, path));
        if (json.TryGetProperty("some", out var some))
            return new Some(TermJson.ParseText(some, $"{path}.some"), ParseRowCondition(json, path));
        if (!json.TryGetProperty("field", out var field))
            throw new DefinitionException(path, "Điều kiện này chưa chọn dạng nào.", "Choose a condition type.");

        var term = Term.Parse(field, $"{path}.field");
        var name = json.TryGetProperty("op", out var op) ? TermJson.ParseText(op, $"{path}.op") : "";
        var operatorIndex = Array.FindIndex(Operators, pair => pair.Name == name);
        if (operatorIndex < 0)
            throw new DefinitionException(
                $"{path}.op",
                $"Không có phép so sánh “{name}”.",
                $"There is no operator “{name}”."
            );
        var @operator = Operators[operatorIndex].Operator;
        if (@operator is Operator.IsEmpty or Operator.IsNotEmpty)
            return new Compare(term, @operator, null);
        if (!json.TryGetProperty("value", out var value))
            throw new DefinitionException(
                $"{path}.value",
                "Thiếu giá trị để so sánh.",
                "The value to compare with is missing."
            );
        return new Compare(term, @operator, ParseOperand(value, $"{path}.value"));
    }

    private static Term ParseOperand(JsonElement json, string path)
    {
        if (json.ValueKind != JsonValueKind.Object)
            return new LiteralTerm(json.Clone());
        return json.TryGetProperty("field", out var field)
            ? new PathTerm(TermJson.ParseText(field, $"{path}.field"))
            : Term.Parse(json, path);
    }

    private static Condition ParseRowCondition(JsonElement json, string path) =>
        json.TryGetProperty("that", out var that)
            ? Parse(that, $"{path}.that")
            : throw new DefinitionException(
                $"{path}.that",
                "Thiếu điều kiện cho từng dòng.",
                "The condition for the rows is missing."
            );

    private static ImmutableArray<Condition> ParseList(JsonElement json, string path) =>
        json.ValueKind == JsonValueKind.Array
            ? [.. json.EnumerateArray().Select((item, i) => Parse(item, $"{path}[{i}]"))]
            : throw new DefinitionException(path, "Cần một danh sách điều kiện.", "Expected a list of conditions.");
}
