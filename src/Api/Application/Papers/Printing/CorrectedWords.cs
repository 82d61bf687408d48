using System.Text.RegularExpressions;
using Procedures.Api.Application.Cases.Forms;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// The wrong and the right words of a correcting paper. Lines of the form "label: value" on both sides are the rows of its table.
/// </summary>
internal sealed record CorrectedWords(string Wrong, string Right)
{
    /// <summary>The label of words that have none of their own.</summary>
    public const string Unlabelled = "Nội dung";

    private const string Colon = ": ";

    public static CorrectedWords From(IReadOnlyList<FormChange> changes) =>
        new(
            string.Join('\n', changes.Select(change => change.Label + Colon + change.Was)),
            string.Join('\n', changes.Select(change => change.Label + Colon + change.Now))
        );

    /// <summary>Returns a row for each line, or one row with all the words if the lines do not pair up.</summary>
    public FormChange[] Rows()
    {
        var wrongLines = Wrong.ReplaceLineEndings("\n").Split('\n');
        var rightLines = Right.ReplaceLineEndings("\n").Split('\n');
        var rows = wrongLines.Zip(rightLines, RowOf).OfType<FormChange>().ToArray();
        var arePaired = rows.Length == wrongLines.Length && rows.Length == rightLines.Length;
        return arePaired ? rows : [new(Unlabelled, Wrong, Right)];
    }

    /// <summary>Whether these corrections, oldest first, have already given the right value of a change.</summary>
    public static bool AlreadyCover(IEnumerable<CorrectedWords> corrections, FormChange change)
    {
        var rows = corrections.SelectMany(words => words.Rows()).ToList();
        if (rows.FindLast(row => row.Label == change.Label) is { } latest)
            return latest.Now == change.Now;
        // the same number under another label belongs to a different value
        return rows.Where(row => row.Label == Unlabelled || !IsCount(change.Now))
            .Any(row => ContainsWords(row.Now, change.Now));
    }

    /// <summary>
    /// Whether these words show a change. A small number is easily found by chance, so it needs both values.
    /// </summary>
    public bool States(FormChange change)
    {
        var hasWrong = ContainsWords(Wrong, change.Was);
        var hasRight = ContainsWords(Right, change.Now);
        return IsCount(change.Was) && IsCount(change.Now) ? hasWrong && hasRight : hasWrong || hasRight;
    }

    public static bool HasBothValues(string text, FormChange change) =>
        ContainsWords(text, change.Was) && ContainsWords(text, change.Now);

    public static bool IsCount(string value) => value.All(char.IsAsciiDigit);

    /// <summary>Whether a text has a value as whole words. "1" is not in "11".</summary>
    public static bool ContainsWords(string text, string value) =>
        Regex.IsMatch(
            text,
            $@"(?<!\w){Regex.Escape(value)}(?!\w)",
            RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        );

    private static FormChange? RowOf(string wrong, string right)
    {
        var shared = wrong[..wrong.AsSpan().CommonPrefixLength(right)];
        var labelEnd = shared.LastIndexOf(Colon, StringComparison.Ordinal);
        var valueStart = labelEnd + Colon.Length;
        return labelEnd > 0 ? new(wrong[..labelEnd], wrong[valueStart..], right[valueStart..]) : null;
    }
}
