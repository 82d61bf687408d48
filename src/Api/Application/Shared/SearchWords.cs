using Procedures.Api.Storage.Reports.Search;

namespace Procedures.Api.Application.Shared;

/// <summary>
/// What somebody typed into a search. Every word must begin a word of the text, in any order, with or without accents.
/// A number matches whole and belongs to the word before it: "thôn 3" finds neither "thôn 13" nor "thôn 5, xã Mẫu 03".
/// </summary>
public sealed class SearchWords(string? typed)
{
    public const int MaxWords = 12;

    private readonly string[] words = [.. Split(Salutation.Strip(TextFolding.Fold(typed))).Take(MaxWords)];

    public bool IsEmpty => words.Length == 0;

    internal IReadOnlyList<string> Words => words;

    internal static bool Matches(string typed, string word) =>
        IsNumber(typed) ? word == typed : word.StartsWith(typed, StringComparison.Ordinal);

    /// <summary>
    /// Splits a text into words without accents, capitals and leading zeros. Cache the result for a text that is searched often.
    /// </summary>
    public static string[] Split(string? text) => SearchTerms.WordsOf(text);

    public bool AreIn(string? text) => AreIn(Split(text));

    /// <param name="text">from <see cref="Split"/></param>
    public bool AreIn(string[] text)
    {
        for (var at = 0; at < words.Length; at++)
        {
            var word = words[at];
            var isFound = IsNumber(word) ? HasNumber(text, word, at > 0 ? words[at - 1] : null) : HasWord(text, word);
            if (!isFound)
                return false;
        }
        return true;
    }

    private static bool HasWord(string[] text, string beginning)
    {
        foreach (var word in text)
            if (word.StartsWith(beginning, StringComparison.Ordinal))
                return true;
        return false;
    }

    private static bool HasNumber(string[] text, string number, string? wordBefore)
    {
        var hasAnotherNumber = false;
        for (var at = 1; at < text.Length; at++)
        {
            if (text[at - 1] != wordBefore || !IsNumber(text[at]))
                continue;
            if (text[at] == number)
                return true;
            hasAnotherNumber = true;
        }
        return !hasAnotherNumber && text.Contains(number);
    }

    private static bool IsNumber(string word) => char.IsAsciiDigit(word[0]);
}
