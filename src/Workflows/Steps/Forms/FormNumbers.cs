namespace Procedures.Steps;

/// <summary>
/// Carries a typed number between an input and a form's data. The form reads a text as Vietnamese, and a person's text depends on their
/// language. So a page converts the text before it sends it.
/// </summary>
public static class FormNumbers
{
    /// <summary>
    /// Is appended to a number that is ambiguous only in English, so that the form refuses it and a draft keeps it.
    /// </summary>
    private const char UnclearMark = '?';

    /// <summary>
    /// Numbers from this value up get thousands separators, which make them easier to check. A year gets none.
    /// </summary>
    private const int MinGroupedNumber = 10_000;

    /// <summary>Returns what to send for a typed text. The text stays as it is, unless the form would read it differently.</summary>
    public static JsonNode ToSend(string typed, Language language, bool isWhole)
    {
        var meant = TypedNumber.Read(typed, language, isWhole);
        if (meant is { } number)
            return number == TypedNumber.Read(typed, Language.Vietnamese)
                ? JsonValue.Create(typed)
                : JsonValue.Create(number);
        return TypedNumber.Read(typed, Language.Vietnamese, isWhole) is null ? typed : typed + UnclearMark;
    }

    /// <summary>Returns the text of an input. <see cref="ToSend"/> reads it back.</summary>
    public static string ToInput(JsonElement value, Language language)
    {
        if (value.ValueKind == JsonValueKind.Number && value.TryGetDecimal(out var number))
            return number.ToString(Math.Abs(number) < MinGroupedNumber ? "0.##" : "#,0.##", language.NumberFormat());
        return IsUnclear(value) ? value.GetString()![..^1] : value.ToString();
    }

    /// <summary>Says why a value that was sent is not a number.</summary>
    internal static Text WhyRefused(JsonElement sent, bool isWhole)
    {
        var typed = sent.ValueKind == JsonValueKind.String ? FieldConversion.GetStringOrNull(sent) : null;
        var problem = IsUnclear(sent)
            ? NumberProblem.Unclear
            : TypedNumber.ProblemOf(typed ?? "", Language.Vietnamese, isWhole);
        return TypedNumber.Explain(problem ?? NumberProblem.NotANumber, isWhole);
    }

    private static bool IsUnclear(JsonElement sent) =>
        sent.ValueKind == JsonValueKind.String
        && FieldConversion.GetStringOrNull(sent) is [.. var typed, UnclearMark]
        && TypedNumber.Read(typed, Language.Vietnamese) is not null
        && TypedNumber.Read(typed, Language.English) is null;
}
