using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>An office's override of the competence table: all rows of one matter, in the format of the file.</summary>
/// <param name="Vi">name of a matter that the office has added; null: it comes with the program</param>
internal sealed record CompetenceOverride(ImmutableArray<CompetenceRow> Rows, string? Vi = null, string? En = null)
{
    public const string Kind = "competence";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <exception cref="FormatException">The content is not the competence of a matter.</exception>
    public static CompetenceOverride Read(JsonElement content)
    {
        try
        {
            return content.Deserialize<CompetenceOverride>(Json) is { Rows.IsDefaultOrEmpty: false } competence
                ? competence
                : throw new FormatException("a matter must have at least one row");
        }
        catch (JsonException exception)
        {
            throw new FormatException(exception.Message, exception);
        }
    }

    public JsonElement ToJson() => JsonSerializer.SerializeToElement(this, Json);
}
