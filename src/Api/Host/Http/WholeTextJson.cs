using System.Text.Json.Serialization;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Reads the untyped JSON values of a request, and refuses a text that was cut in the middle of an emoji. JSON allows such a
/// text, but nothing can store or print it.
/// </summary>
internal sealed class WholeTextJson : JsonConverter<JsonElement>
{
    public static readonly Refusal Refusal = new(
        Refusals.BadRequest.Code,
        "Nội dung có một ký tự bị cắt dở, thường là biểu tượng cảm xúc. Đề nghị xóa ký tự đó rồi gửi lại.",
        "The text contains an incomplete character, probably part of an emoji. Delete it and try again."
    );

    public override JsonElement Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var start = reader;
        var value = JsonElement.ParseValue(ref reader);
        do
        {
            if (start.ValueIsEscaped)
                RequireCompleteCharacters(ref start);
        } while (start.BytesConsumed < reader.BytesConsumed && start.Read());
        return value;
    }

    public override void Write(Utf8JsonWriter writer, JsonElement value, JsonSerializerOptions options) =>
        value.WriteTo(writer);

    private static void RequireCompleteCharacters(ref Utf8JsonReader reader)
    {
        try
        {
            _ = reader.GetString();
        }
        catch (InvalidOperationException cut)
        {
            throw new HalfCharacterException(cut);
        }
    }
}

internal sealed class HalfCharacterException(Exception cause)
    : JsonException("The text contains an incomplete character.", cause);
