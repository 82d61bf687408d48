using Procedures.Definitions;

namespace Procedures.Steps;

internal sealed class FileFieldKind : FieldKind
{
    public override Text Name => new("Tệp đính kèm", "File");

    public override string Print(Field field, JsonElement value, IFieldNames names) =>
        value.ValueKind == JsonValueKind.Array
            ? $"{value.GetArrayLength()} {(names.English ? Plural.Word(value.GetArrayLength(), "file") : "tệp")}"
            : Plain(value);

    internal override JsonNode? Convert(SentValue sent) => sent.AsList();

    internal override void Check(JsonNode value, CheckedField input)
    {
        if (!value.AsArray().GetValues<string>().All(input.Form.Directory.IsFile))
            input.Refuse("không có tệp này; đề nghị tải lại.", "file not found. Upload it again.");
        input.CheckCount(value.AsArray().Count, new("tệp", "file"));
    }

    internal override Text MissingValueError(Text label) =>
        new($"Đề nghị đính kèm: {label.Vi}.", $"Attach a file for “{label.En}”.");

    internal override JsonNode? CreateExample(Field field, ExampleSources sources) => null;

    internal override JsonNode? ToStoredValue(Value value, IFormDirectory directory) => Value.Of(value.Items).ToJson();
}
