using Procedures.Definitions;

namespace Procedures.Steps;

internal sealed class ChoiceFieldKind : FieldKind
{
    public override Text Name => new("Chọn một", "Single choice");

    public override string Print(Field field, JsonElement value, IFieldNames names) => names.Option(Plain(value));

    internal override JsonNode? Convert(SentValue sent) =>
        FieldConversion.Clean(sent.Json, keepLineBreaks: false)
        ?? sent.Refuse("cần chọn một mục.", "choose one option.");

    internal override void Check(JsonNode value, CheckedField input) => input.CheckOptions([value.GetValue<string>()]);

    internal override Text MissingValueError(Text label) => NotChosenError(label);

    internal override JsonNode? CreateExample(Field field, ExampleSources sources) =>
        sources.OptionsOf(field).FirstOrDefault()?.Id;

    internal override JsonNode? ToStoredValue(Value value, IFormDirectory directory) => AsText(value);
}
