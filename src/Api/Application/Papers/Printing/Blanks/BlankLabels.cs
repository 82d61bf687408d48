using System.Net;
using System.Text.RegularExpressions;

namespace Procedures.Api.Application.Papers.Printing.Blanks;

/// <summary>Names a blank by the words around it, so that it needs no label in its template.</summary>
internal static partial class BlankLabels
{
    private const int MaxWordsBefore = 14;
    private const int MaxWordsAfter = 4;

    /// <summary>Enough HTML to hold the heading above a blank.</summary>
    private const int ContextLength = 1_000;

    private const string Unnamed = "Chỗ trống";

    /// <summary>Returns a label such as "Quê quán" or "Chi bộ biểu quyết: … đồng chí tán thành".</summary>
    public static string Describe(string printed, int start, int end)
    {
        var linesBefore = LinesOf(printed[Math.Max(0, start - ContextLength)..start]);
        var lineAfter = LinesOf(printed[end..Math.Min(printed.Length, end + ContextLength)])[0];
        // commas within a caption do not end it
        var isCaption = linesBefore[^1].TrimEnd().EndsWith(':');
        var before = LastWords((isCaption ? SentenceEnd() : ClauseEnd()).Split(linesBefore[^1])[^1]);
        var after = string.Join(' ', WordsOf(ClauseEnd().Split(lineAfter)[0]).Take(MaxWordsAfter));
        if (HasLetters(after))
            return Capitalised($"{before} … {after}".Trim());
        if (HasLetters(before))
            return Capitalised(before);

        var above = Capitalised(LastWords(linesBefore.LastOrDefault(HasLetters) ?? Unnamed));
        return CellLabel(printed, start) ?? above;
    }

    /// <summary>Names a cell by the head of its column and the first words of its row. Null: the blank is in no such table.</summary>
    private static string? CellLabel(string printed, int start)
    {
        var before = printed.AsSpan(0, start);
        var table = before.LastIndexOf("<table");
        var row = before.LastIndexOf("<tr");
        if (table <= before.LastIndexOf("</table>") || row < table)
            return null;
        var heads = CellsOf(printed[table..row].Split("</tr>", 2)[0]);
        var cells = CellsOf(printed[row..start]);
        var head = before[table..row].Contains("<thead", StringComparison.Ordinal)
            ? heads.ElementAtOrDefault(cells.Length - 1)
            : null;
        return head is null ? null : $"{head}: {cells.FirstOrDefault(HasLetters)}".TrimEnd(':', ' ');
    }

    private static string[] CellsOf(string row) =>
        [.. CellStart().Split(row).Skip(1).Select(cell => TextOf(cell).Trim())];

    public static bool HasLetters(string text) => text.Any(char.IsLetter);

    private static string[] LinesOf(string html) => [.. LineEnd().Split(html).Select(TextOf)];

    private static string TextOf(string html) => WebUtility.HtmlDecode(Tag().Replace(html, ""));

    private static string LastWords(string text)
    {
        var words = WordsOf(Bullet().Replace(text, ""));
        return string.Join(' ', words.TakeLast(MaxWordsBefore));
    }

    private static string[] WordsOf(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    private static string Capitalised(string words) => words.UpperFirst().TrimEnd(':', '.', ',', '…', ' ');

    [GeneratedRegex(@"</?(p|div|li|td|th|h\d|br)\b[^<>]*>", RegexOptions.ExplicitCapture)]
    private static partial Regex LineEnd();

    [GeneratedRegex(@"<t[dh]\b[^<>]*>")]
    private static partial Regex CellStart();

    [GeneratedRegex(@"[.;](\s|$)|…{2,}|\.{4,}", RegexOptions.ExplicitCapture)]
    private static partial Regex SentenceEnd();

    /// <summary>Matches an HTML tag, including one that was cut off at the start or end of the text.</summary>
    [GeneratedRegex("<[^<>]*>|^[^<>]*>|<[^<>]*$")]
    private static partial Regex Tag();

    [GeneratedRegex(@"[.,;](\s|$)|[()]|…{2,}|\.{4,}", RegexOptions.ExplicitCapture)]
    private static partial Regex ClauseEnd();

    [GeneratedRegex(@"^\s*([-+]|\d+\.|\w\))\s", RegexOptions.ExplicitCapture)]
    private static partial Regex Bullet();
}
