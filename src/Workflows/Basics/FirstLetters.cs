namespace Procedures;

/// <summary>
/// Changes the case of a label's first letter, for use inside a sentence or at its start. An empty text stays empty.
/// </summary>
public static class FirstLetters
{
    public static string LowerFirst(this string text) =>
        text.Length == 0 ? text : char.ToLowerInvariant(text[0]) + text[1..];

    public static string UpperFirst(this string text) =>
        text.Length == 0 ? text : char.ToUpperInvariant(text[0]) + text[1..];
}
