namespace Procedures.Steps;

internal sealed class YesNoFieldKind : FieldKind
{
    public override Text Name => new("Có hoặc không", "Yes or no");

    public override string Print(Field field, JsonElement value, IFieldNames names)
    {
        var answer = value.ValueKind == JsonValueKind.True ? new Text("Có", "Yes") : new Text("Không", "No");
        return names.English ? answer.En : answer.Vi;
    }

    internal override JsonNode? Convert(SentValue sent) =>
        AnswerOf(sent.Json) ?? sent.Refuse("cần trả lời có hoặc không.", "choose yes or no.");

    internal override Text MissingValueError(Text label) => NotChosenError(label);

    internal override JsonNode CreateExample(Field field, ExampleSources sources) => true;

    private static bool? AnswerOf(JsonElement sent) =>
        sent.ValueKind switch
        {
            JsonValueKind.True => true,
            JsonValueKind.False => false,
            JsonValueKind.String => FieldConversion.GetStringOrNull(sent)?.Trim() switch
            {
                "true" or "True" or "on" or "yes" => true,
                "false" or "False" or "no" => false,
                _ => null,
            },
            _ => null,
        };
}
