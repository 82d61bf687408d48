namespace Procedures.Api.Storage.Database;

internal static class SearchPatterns
{
    /// <summary>
    /// Returns patterns for a text that has a space at each end. Each search word must match the start of a word, or a whole word.
    /// </summary>
    public static IEnumerable<string> OfWords(string? query, bool whole) =>
        Create(query).Select(pattern => $"% {pattern[1..^1]}{(whole ? " " : "")}%");

    /// <summary>Returns a LIKE pattern for each word of a search. LIKE's special characters are escaped with \.</summary>
    public static IEnumerable<string> Create(string? query) =>
        WordsOf(query)
            .Select(word =>
                $"%{word.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("%", "\\%", StringComparison.Ordinal).Replace("_", "\\_", StringComparison.Ordinal)}%"
            );

    /// <summary>Does in memory what the patterns of <see cref="Create"/> do in SQL.</summary>
    public static bool Match(string? query, string folded) =>
        WordsOf(query).All(word => folded.Contains(word, StringComparison.Ordinal));

    /// <summary>Whether each search word begins a word of the text.</summary>
    public static bool MatchBeginnings(string? query, string folded) =>
        WordsOf(query).All(word => $" {folded}".Contains($" {word}", StringComparison.Ordinal));

    public static IEnumerable<string> WordsOf(string? query) =>
        Salutation.Strip(TextFolding.Fold(query)).Split(' ', StringSplitOptions.RemoveEmptyEntries).Take(8);
}
