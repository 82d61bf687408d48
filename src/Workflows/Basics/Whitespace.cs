namespace Procedures;

/// <summary>Tidies the text that people type. A blank text is empty or has only whitespace.</summary>
public static class Whitespace
{
    public static string? NullIfEmpty(this string? text) => string.IsNullOrEmpty(text) ? null : text;

    public static string? NullIfBlank(this string? text) => string.IsNullOrWhiteSpace(text) ? null : text;

    public static string? TrimOrNull(this string? text) => text.NullIfBlank()?.Trim();

    /// <summary>Trims the text and puts it on one line, with one space between words.</summary>
    public static string CollapseWhitespace(this string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
