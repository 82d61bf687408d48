namespace Procedures.Api.Application.Flowcharts;

/// <summary>Breaks the words of a card into lines. The measures are those of <c>canvas/card.ts</c>.</summary>
public static class CardText
{
    public const int NameLine = 17;
    public const int CaptionLine = 15;
    public const int PortLine = 13;

    /// <summary>The line with the kind of the step, and the room around the words.</summary>
    public const int Frame = 36;

    private const double Padding = 26;

    public static IReadOnlyList<string> Name(string words, double width) => Wrapped(words, width, letterWidth: 9);

    public static IReadOnlyList<string> Caption(string words, double width) => Wrapped(words, width, letterWidth: 6.8);

    public static IReadOnlyList<string> Port(string words, double width) => Wrapped(words, width, letterWidth: 6.5);

    /// <summary>
    /// Returns the lines of the caption that fit on the card. If cards are too close together, the last line ends with an ellipsis.
    /// </summary>
    public static IReadOnlyList<string> CaptionOn(FlowchartNode card)
    {
        var lines = Caption(card.Told.Line, card.Width);
        var room = card.Face - Frame - Name(card.Label, card.Width).Count * NameLine;
        var most = Math.Max(1, (int)(room / CaptionLine));
        return lines.Count <= most ? lines : [.. lines.Take(most - 1), lines[most - 1] + "…"];
    }

    private static List<string> Wrapped(string words, double width, double letterWidth)
    {
        var letters = (int)((width - Padding) / letterWidth);
        var lines = new List<string>();
        foreach (var piece in words.Split().SelectMany(word => word.Chunk(letters)).Select(part => new string(part)))
            if (lines.Count > 0 && lines[^1].Length + 1 + piece.Length <= letters)
                lines[^1] += " " + piece;
            else
                lines.Add(piece);
        return lines;
    }
}
