namespace Procedures.Api.Storage.Database;

internal static class SearchPatterns
{
    /// <summary>Patterns for a text with a space at each end: each word begins a word of it, or is one.</summary>
    public static IEnumerable<string> OfWords(string? query, bool whole) =>
        Of(query).Select(pattern => $"% {pattern[1..^1]}{(whole ? " " : "")}%");

    /// <summary>The words of a search, each as a LIKE pattern with \ before what LIKE would take for its own.</summary>
    public static IEnumerable<string> Of(string? query) =>
        Folded
            .Of(query)
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Take(8)
            .Select(word =>
                $"%{word.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("%", "\\%", StringComparison.Ordinal).Replace("_", "\\_", StringComparison.Ordinal)}%"
            );
}
