namespace Procedures.Api.OfficeFiles.Word;

/// <summary>
/// Computes the column widths of a table as a browser would, in twentieths of a point.
/// Not all word processors fit columns to their content.
/// </summary>
internal sealed class ColumnWidths(int most)
{
    private readonly int[] word = new int[most],
        line = new int[most];
    private int count;

    /// <summary>Measures the text of a cell. A cell that spans several columns does not affect their widths.</summary>
    public void Take(int column, int across, string words)
    {
        count = Math.Max(count, column + across);
        if (across > 1)
            return;
        int longest = 0,
            here = 0,
            all = 0;
        foreach (var letter in words)
        {
            var wide = WidthOf(letter);
            all += wide;
            here = char.IsWhiteSpace(letter) && letter != '\u00a0' ? 0 : here + wide;
            longest = Math.Max(longest, here);
        }
        word[column] = Math.Max(word[column], longest);
        line[column] = Math.Max(line[column], all);
    }

    /// <summary>
    /// Gives every column room for its longest word, as far as possible. The remaining width goes to the columns with longer texts.
    /// </summary>
    public int[] Within(int all, int padding)
    {
        var least = word.Take(count).Select(width => width + 2 * padding + 40).ToArray();
        var wished = line.Take(count)
            .Zip(least, (width, needed) => Math.Max(width + 2 * padding + 40, needed))
            .ToArray();
        var needed = least.Sum();
        var wishes = wished.Sum();
        var widths =
            wishes <= all ? Shared(wished, wished, all - wishes)
            : needed < all ? Shared(least, [.. wished.Zip(least, (wish, need) => wish - need)], all - needed)
            : Shared(new int[count], least, all);
        if (count > 0)
            widths[^1] += all - widths.Sum();
        return widths;
    }

    private static int[] Shared(int[] has, int[] by, int rest)
    {
        var sum = Math.Max(by.Sum(part => (long)part), 1);
        return [.. has.Zip(by, (width, part) => width + (int)((long)rest * part / sum))];
    }

    /// <summary>Returns the approximate width of a letter in Times New Roman at 14 points.</summary>
    private static int WidthOf(char letter) =>
        letter switch
        {
            'i'
            or 'j'
            or 'l'
            or 't'
            or 'f'
            or 'r'
            or 'ì'
            or 'í'
            or 'ị'
            or 'ỉ'
            or 'ĩ'
            or '.'
            or ','
            or ';'
            or ':'
            or '-'
            or '/'
            or '('
            or ')'
            or ' '
            or '\u00a0' => 90,
            'm' or 'w' or 'M' or 'W' or '%' => 230,
            '…' => 280,
            _ when char.IsUpper(letter) => 200,
            _ => 140,
        };
}
