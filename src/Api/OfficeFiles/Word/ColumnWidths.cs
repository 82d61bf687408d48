namespace Procedures.Api.OfficeFiles.Word;

/// <summary>
/// Computes the column widths of a table as a browser would, in twentieths of a point.
/// Not all word processors fit columns to their content.
/// </summary>
internal sealed class ColumnWidths(int maxColumns)
{
    private const string NarrowLetters = "ijltfrìíịỉĩ.,;:-/() \u00a0";

    private readonly int[] wordWidths = new int[maxColumns],
        lineWidths = new int[maxColumns];
    private int columnCount;

    /// <summary>Measures the text of a cell. A cell that spans several columns does not affect their widths.</summary>
    public void Measure(int column, int columnSpan, string text)
    {
        columnCount = Math.Max(columnCount, column + columnSpan);
        if (columnSpan > 1)
            return;
        int longest = 0,
            currentWord = 0,
            total = 0;
        foreach (var letter in text)
        {
            var letterWidth = WidthOf(letter);
            total += letterWidth;
            currentWord = char.IsWhiteSpace(letter) && letter != '\u00a0' ? 0 : currentWord + letterWidth;
            longest = Math.Max(longest, currentWord);
        }
        wordWidths[column] = Math.Max(wordWidths[column], longest);
        lineWidths[column] = Math.Max(lineWidths[column], total);
    }

    /// <summary>
    /// Gives every column room for its longest word, as far as possible. The remaining width goes to the columns with longer texts.
    /// </summary>
    public int[] FitTo(int total, int padding)
    {
        var minimum = wordWidths.Take(columnCount).Select(width => width + 2 * padding + 40).ToArray();
        var preferred = lineWidths
            .Take(columnCount)
            .Zip(minimum, (width, needed) => Math.Max(width + 2 * padding + 40, needed))
            .ToArray();
        var needed = minimum.Sum();
        var preferredTotal = preferred.Sum();
        var widths =
            preferredTotal <= total ? Distribute(preferred, preferred, total - preferredTotal)
            : needed < total
                ? Distribute(minimum, [.. preferred.Zip(minimum, (wanted, need) => wanted - need)], total - needed)
            : Distribute(new int[columnCount], minimum, total);
        if (columnCount > 0)
            widths[^1] += total - widths.Sum();
        return widths;
    }

    private static int[] Distribute(int[] widths, int[] weights, int rest)
    {
        var sum = Math.Max(weights.Sum(part => (long)part), 1);
        return [.. widths.Zip(weights, (width, part) => width + (int)((long)rest * part / sum))];
    }

    /// <summary>Returns the approximate width of a letter in Times New Roman at 14 points.</summary>
    private static int WidthOf(char letter) =>
        letter switch
        {
            _ when NarrowLetters.Contains(letter, StringComparison.Ordinal) => 90,
            'm' or 'w' or 'M' or 'W' or '%' => 230,
            '…' => 280,
            _ when char.IsUpper(letter) => 200,
            _ => 140,
        };
}
