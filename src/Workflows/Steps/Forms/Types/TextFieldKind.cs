using Procedures.Definitions;

namespace Procedures.Steps;

internal class TextFieldKind(int maxLength = FieldConversion.TextLength, bool isMultiline = false) : FieldKind
{
    public override Text Name => new("Chữ (một dòng)", "Text");

    internal override JsonNode? Convert(SentValue sent)
    {
        if (FieldConversion.Clean(sent.Json, isMultiline) is not { } text)
            return sent.Refuse("cần một đoạn chữ.", "enter text.");
        if (text.Length > maxLength)
            return sent.Refuse(
                $"dài quá {maxLength.ToString("#,0", Vietnamese.Culture)} ký tự.",
                $"use {Numbers.Format(maxLength).En} characters or fewer."
            );
        return text.Length == 0 ? null : text;
    }

    internal override JsonNode CreateExample(Field field, ExampleSources sources) => "Mẫu";

    internal override JsonNode? ToStoredValue(Value value, IFormDirectory directory) => AsText(value);
}

internal sealed class LongTextFieldKind() : TextFieldKind(FieldConversion.LongTextLength, isMultiline: true)
{
    public override Text Name => new("Đoạn văn", "Long text");

    internal override FieldType? StoredLike => FieldType.Text;

    /// <summary>The values of a list's column become lines.</summary>
    internal override JsonNode? Prefilled(Value value) =>
        value.ToJson() is JsonArray ? string.Join('\n', value.Items.Select(item => item.Print())) : value.ToJson();

    internal override JsonNode? ToStoredValue(Value value, IFormDirectory directory) =>
        value.Number is null ? Prefilled(value) : base.ToStoredValue(value, directory);
}
