using System.Net;
using System.Text.RegularExpressions;

namespace Procedures.Api.Application.Papers.Blanks;

/// <summary>Names a blank by the words around it, so that it needs no label in its template.</summary>
internal static partial class BlankLabels
{
    private const int MostWordsBefore = 9;
    private const int MostWordsAfter = 4;

    /// <summary>Enough HTML to hold the heading above a blank.</summary>
    private const int Reach = 1_000;

    private const string Unnamed = "Chỗ trống";

    /// <summary>Returns a label such as "Quê quán" or "Chi bộ biểu quyết: … đồng chí tán thành".</summary>
    public static string Of(string printed, int start, int end)
    {
        var linesBefore = LinesOf(printed[Math.Max(0, start - Reach)..start]);
        var linesAfter = LinesOf(printed[end..Math.Min(printed.Length, end + Reach)]);
        var before = LastWords(ClauseEnd().Split(linesBefore[^1])[^1]);
        var after = string.Join(' ', WordsOf(ClauseEnd().Split(linesAfter[0])[0]).Take(MostWordsAfter));
        if (HasLetters(after))
            return Capitalised($"{before} … {after}".Trim());
        var words = HasLetters(before) ? before : LastWords(linesBefore.LastOrDefault(HasLetters) ?? Unnamed);
        return Capitalised(words.TrimEnd(':', '.', ',', '…', ' '));
    }

    public static bool HasLetters(string text) => text.Any(char.IsLetter);

    private static string[] LinesOf(string html) =>
        [.. LineEnd().Split(html).Select(line => WebUtility.HtmlDecode(Tag().Replace(line, "")))];

    private static string LastWords(string text)
    {
        var words = WordsOf(Bullet().Replace(text, ""));
        return string.Join(' ', words.TakeLast(MostWordsBefore));
    }

    private static string[] WordsOf(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    private static string Capitalised(string words) => char.ToUpperInvariant(words[0]) + words[1..];

    [GeneratedRegex(@"</?(p|div|li|td|th|h\d|br)\b[^<>]*>", RegexOptions.ExplicitCapture)]
    private static partial Regex LineEnd();

    /// <summary>Also a tag that was cut at either end.</summary>
    [GeneratedRegex("<[^<>]*>|^[^<>]*>|<[^<>]*$")]
    private static partial Regex Tag();

    [GeneratedRegex(@"[.,;](\s|$)|[()]|…{2,}|\.{4,}", RegexOptions.ExplicitCapture)]
    private static partial Regex ClauseEnd();

    [GeneratedRegex(@"^\s*([-+]|\d+\.|\w\))\s", RegexOptions.ExplicitCapture)]
    private static partial Regex Bullet();
}
