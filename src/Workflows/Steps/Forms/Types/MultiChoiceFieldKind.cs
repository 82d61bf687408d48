using Procedures.Definitions;

namespace Procedures.Steps;

internal sealed class MultiChoiceFieldKind : FieldKind
{
    public override Text Name => new("Chọn nhiều", "Multiple choice");

    public override string Print(Field field, JsonElement value, IFieldNames names) =>
        value.ValueKind == JsonValueKind.Array
            ? string.Join(", ", value.EnumerateArray().Select(chosen => names.Option(Plain(chosen))))
            : names.Option(Plain(value));

    internal override JsonNode? Convert(SentValue sent) => sent.AsList();

    internal override void Check(JsonNode value, CheckedField input)
    {
        input.CheckOptions(value.AsArray().GetValues<string>());
        input.CheckCount(value.AsArray().Count, new("mục", "option"));
    }

    internal override Text MissingValueError(Text label) => NotChosenError(label);

    internal override JsonNode? CreateExample(Field field, ExampleSources sources)
    {
        var chosen = sources.OptionsOf(field).Take(Math.Max(1, field.MinItems ?? 1)).ToList();
        return chosen.Count == 0 ? null : new JsonArray([.. chosen.Select(option => JsonValue.Create(option.Id))]);
    }

    internal override JsonNode? ToStoredValue(Value value, IFormDirectory directory) => Value.Of(value.Items).ToJson();
}
