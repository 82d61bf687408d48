namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>
/// Breaks text into lines. The host cannot measure the reader's font, so it assumes that letters are a little wider
/// than in Arial.
/// </summary>
internal sealed class TextMetrics(double size)
{
    private const double BoldWidening = 1.07;
    private const int MaxLines = 8;

    public static readonly TextMetrics Name = new(12 * BoldWidening);
    public static readonly TextMetrics Small = new(11);

    public int WidthOf(string text) => (int)Math.Ceiling(size * text.Sum(RelativeWidthOf));

    /// <summary>With more than <paramref name="maxLines"/>, the last line ends in an ellipsis.</summary>
    public List<string> Wrap(string text, int width, int maxLines = MaxLines, int firstIndent = 0)
    {
        var lines = new List<string>();
        var rest = text.ReplaceLineEndings(" ").Trim();
        for (var room = width - firstIndent; WidthOf(rest) > room; room = width)
        {
            if (lines.Count + 1 == maxLines)
                return [.. lines, rest[..LettersWithin(rest, room - WidthOf("…"))].TrimEnd() + "…"];
            var length = LettersWithin(rest, room);
            var space = rest.LastIndexOf(' ', length);
            var end = space > 0 ? space : length;
            lines.Add(rest[..end]);
            rest = rest[end..].TrimStart();
        }
        return rest.Length == 0 ? lines : [.. lines, rest];
    }

    private int LettersWithin(string text, int width)
    {
        var length = 1;
        while (length + 1 < text.Length && WidthOf(text[..(length + 1)]) <= width)
            length++;
        return length;
    }

    /// <summary>The width of a letter, relative to the size of the font.</summary>
    private static double RelativeWidthOf(char letter) =>
        letter switch
        {
            _ when " iìíỉĩịjlI.,:;'".Contains(letter) => 0.29,
            _ when "frt()-/·".Contains(letter) => 0.38,
            _ when "ưừứửữựơờớởỡợ".Contains(letter) => 0.68,
            'm' or 'w' or 'M' => 0.86,
            'W' => 1,
            _ when char.IsUpper(letter) => 0.76,
            _ when char.IsLower(letter) || char.IsDigit(letter) => 0.57,
            _ => 1,
        };
}
