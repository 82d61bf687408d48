using System.Text;

namespace Procedures.Steps;

/// <summary>Turns what was sent into the value its field's type asks for. Form posts send text for everything; JSON sends types; both are read.</summary>
internal static class FieldConversion
{
    public const int TextLength = 500,
        LongTextLength = 10_000;

    /// <summary>Larger than anything that an office counts, and small enough that sums do not overflow.</summary>
    internal const decimal MaxNumber = 1_000_000_000_000_000;

    /// <summary>Pages and papers print a number with at most this many decimals.</summary>
    private const int PrintedDecimals = 2;

    /// <summary>
    /// Rounds a number to the decimals that are printed, so that no hidden decimal decides a comparison.
    /// </summary>
    internal static decimal AsPrinted(decimal number) =>
        decimal.Round(number, PrintedDecimals, MidpointRounding.AwayFromZero);

    public static JsonObject ConvertGroup(
        ImmutableArray<Field> fields,
        JsonElement data,
        string prefix,
        ImmutableArray<FieldError>.Builder errors
    )
    {
        var read = new JsonObject();
        if (data.ValueKind != JsonValueKind.Object)
            return read;
        foreach (var field in fields)
            if (
                data.TryGetProperty(field.Id, out var sent)
                && Convert(field, sent, prefix + field.Id, errors) is { } value
            )
                read[field.Id] = value;
        return read;
    }

    /// <summary>The value of one field; null when nothing was sent, or when it was refused with an error.</summary>
    public static JsonNode? Convert(
        Field field,
        JsonElement sent,
        string path,
        ImmutableArray<FieldError>.Builder errors
    ) => IsNothing(sent) ? null : field.Type.Kind.Convert(new SentValue(field, sent, path, errors));

    internal static bool IsNothing(JsonElement sent) =>
        sent.ValueKind is JsonValueKind.Null or JsonValueKind.Undefined
        || sent.ValueKind == JsonValueKind.String
            && GetStringOrNull(sent) is { } text
            && string.IsNullOrWhiteSpace(text);

    /// <summary>
    /// Returns the text trimmed, in NFC, with only line feeds as line breaks, and without control characters (databases
    /// refuse some of them). Null if it is not text, or is invalid Unicode.
    /// </summary>
    internal static string? Clean(JsonElement sent, bool keepLineBreaks)
    {
        var text = sent.ValueKind switch
        {
            JsonValueKind.String => GetStringOrNull(sent),
            JsonValueKind.Number => sent.GetRawText(),
            _ => null,
        };
        if (text is null)
            return null;
        var cleaned = new StringBuilder(text.Length);
        foreach (var letter in Spelling.WithLineFeeds(text).ReplaceLineEndings("\n"))
        {
            if (letter is '\n' or '\t')
                cleaned.Append(keepLineBreaks ? letter : ' ');
            else if (!char.IsControl(letter))
                cleaned.Append(letter);
        }
        try
        {
            return Spelling.Normalize(cleaned.ToString().Trim());
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    internal static string? GetStringOrNull(JsonElement sent)
    {
        try
        {
            return sent.GetString();
        }
        catch (InvalidOperationException)
        {
            return null;
        } // half a surrogate pair
    }

    /// <summary>A JSON number is exact. A text is read as it is typed in Vietnamese.</summary>
    internal static decimal? NumberOf(JsonElement sent, bool isWhole = false)
    {
        if (sent.ValueKind == JsonValueKind.Number)
            return sent.TryGetDecimal(out var exact) ? exact : null;
        return sent.ValueKind == JsonValueKind.String && GetStringOrNull(sent) is { } typed
            ? TypedNumber.Read(typed, Language.Vietnamese, isWhole)
            : null;
    }
}

/// <summary>What was sent for one field. It is never null or blank.</summary>
internal readonly record struct SentValue(
    Field Field,
    JsonElement Json,
    string Path,
    ImmutableArray<FieldError>.Builder Errors
)
{
    /// <summary>Adds an error after the field's label, and returns no value.</summary>
    public JsonNode? Refuse(string vi, string en)
    {
        Errors.Add(new FieldError(Path, new Text($"{Field.Label.Vi}: {vi}", $"{Field.Label.En}: {en}")));
        return null;
    }

    public JsonNode? Refuse(Text why) => Refuse(why.Vi, why.En);

    /// <summary>Reads a list of distinct texts. A single text is a list of one.</summary>
    public JsonNode? AsList()
    {
        var sent = Json.ValueKind == JsonValueKind.Array ? Json.EnumerateArray() : Enumerable.Repeat(Json, 1);
        var items = sent.Where(item => !FieldConversion.IsNothing(item))
            .Select(item => FieldConversion.Clean(item, keepLineBreaks: false))
            .ToList();
        if (items.Contains(null))
            return Refuse("cần một danh sách.", "must be a list.");
        return items.Count == 0 ? null : new JsonArray([.. items.Distinct().Select(item => JsonValue.Create(item))]);
    }
}
