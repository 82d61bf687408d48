using Procedures.Running;

namespace Procedures.Steps;

/// <summary>
/// Checks only the size limits that apply when a step is completed. The form may still be unfinished or have other
/// errors.
/// </summary>
public static class FormLimits
{
    /// <summary>How many free passages and blanks one step can have together.</summary>
    public const int MaxPassagesAndBlanks = TypedPassages.MaxPassages + TypedPassages.MaxBlanks;

    /// <summary>Refuses texts that are too long, and too many rows or passages, each at its path. Null: everything fits.</summary>
    public static Refusal? Check(
        HumanStep step,
        JsonElement? data,
        string? comment,
        IReadOnlyDictionary<string, string>? passages
    )
    {
        var fieldErrors = ImmutableArray.CreateBuilder<FieldError>();
        CheckGroup(step.Fields, data ?? CaseJson.Empty, "", fieldErrors);
        var errors = new Errors(Remarks.TooLong(comment, "comment")?.Errors.AsEnumerable() ?? []);
        foreach (var error in fieldErrors)
            errors.Add(error.Path, error.Sentence);
        TypedPassages.Read(passages?.ToImmutableSortedDictionary(StringComparer.Ordinal), errors);
        if (errors.IsEmpty)
            return null;
        var byPath = errors.ToRefusal().Errors;
        return new("too-long", byPath.Values.First()[0], byPath);
    }

    /// <summary>
    /// Returns a text that is safe to print and to copy. A text that fits a long text field is not cut. A longer one is
    /// cut and ends with "…",
    /// but stays too long to be accepted.
    /// </summary>
    public static string Shorten(string text)
    {
        const int MaxLength = FieldConversion.LongTextLength;
        if (text.Length <= MaxLength)
            return text;
        var clean = FieldConversion.Clean(JsonSerializer.SerializeToElement(text), keepLineBreaks: true) ?? text;
        if (clean.Length <= MaxLength)
            return clean;
        var end = char.IsHighSurrogate(clean[MaxLength - 1]) ? MaxLength + 1 : MaxLength;
        return $"{clean[..end]}…";
    }

    private static void CheckGroup(
        ImmutableArray<Field> fields,
        JsonElement group,
        string prefix,
        ImmutableArray<FieldError>.Builder errors
    )
    {
        if (group.ValueKind != JsonValueKind.Object)
            return;
        foreach (var sent in group.EnumerateObject())
        {
            var field = fields.FirstOrDefault(known => known.Id == sent.Name);
            if (field is not { ReadOnly: true })
                CheckValue(field, sent.Value, prefix + sent.Name, errors);
        }
    }

    /// <param name="field">null for what is sent beside the fields, such as the items of a sitting</param>
    private static void CheckValue(
        Field? field,
        JsonElement sent,
        string path,
        ImmutableArray<FieldError>.Builder errors
    )
    {
        switch (sent.ValueKind)
        {
            case JsonValueKind.String when field is { Type: FieldType.Text or FieldType.LongText }:
            case JsonValueKind.Array
                when field is { Type: FieldType.Repeat } && sent.GetArrayLength() > FormReader.MaxRows:
                // the field's kind writes the error message, as it does when the step is submitted
                FieldConversion.Convert(field, sent, path, errors);
                break;
            case JsonValueKind.String:
                if (Remarks.TooLong(Shorten(FieldConversion.GetStringOrNull(sent) ?? "")) is { } tooLong)
                    errors.Add(new(path, tooLong.Sentence));
                break;
            case JsonValueKind.Array:
                foreach (var (index, item) in sent.EnumerateArray().Index())
                    CheckValue(field, item, $"{path}[{index}]", errors);
                break;
            case JsonValueKind.Object:
                CheckGroup(field?.Fields ?? [], sent, $"{path}.", errors);
                break;
            default:
                break;
        }
    }
}
