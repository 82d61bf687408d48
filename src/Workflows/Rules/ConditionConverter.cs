using System.Text.Json.Serialization;
using Procedures.Definitions;

namespace Procedures.Rules;

/// <summary>Reads and writes conditions in rule files, in the same format as in workflows.</summary>
internal sealed class ConditionConverter : JsonConverter<Condition>
{
    public override Condition Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        using var document = JsonDocument.ParseValue(ref reader);
        try
        {
            return Condition.Parse(document.RootElement.Clone());
        }
        catch (DefinitionException exception)
        {
            throw new JsonException(exception.Message, exception);
        }
    }

    public override void Write(Utf8JsonWriter writer, Condition value, JsonSerializerOptions options) =>
        value.ToJson().WriteTo(writer, options);
}
