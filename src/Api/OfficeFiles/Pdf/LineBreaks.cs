using PdfSharp.Drawing;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>A word or a part of one, a space, or a typed end of a line.</summary>
/// <param name="Rise">the distance above the baseline</param>
internal sealed record Piece(string Text, XFont Font, double Width, bool IsUnderlined = false, double Rise = 0)
{
    public bool IsSpace => Text == " ";

    public bool IsBreak => Text == "\n";
}

/// <param name="IsFull">the line ends because the next word has no room</param>
internal sealed record TypesetLine(List<Piece> Pieces, bool IsFull);

/// <summary>Breaks the words of a paragraph into lines.</summary>
internal static class LineBreaks
{
    /// <param name="indent">the indent of the first line</param>
    /// <returns>at least one line</returns>
    public static IEnumerable<TypesetLine> Break(
        IEnumerable<Piece> pieces,
        double width,
        double indent,
        Typeface typeface
    )
    {
        var line = new List<Piece>();
        var usedWidth = indent;
        foreach (var word in GroupIntoWords(pieces).SelectMany(word => SplitIfLong(word, width - indent, typeface)))
        {
            var needed = word.Sum(piece => piece.Width);
            var isBreak = word[0].IsBreak;
            var isFull = !isBreak && !word[0].IsSpace && line.Count > 0 && usedWidth + needed > width;
            if (isBreak || isFull)
            {
                yield return new(line is [.. var words, { IsSpace: true }] ? words : line, isFull);
                line = [];
                usedWidth = 0;
            }
            if (!isBreak)
                line.AddRange(word);
            usedWidth += needed;
        }
        yield return new(line, IsFull: false);
    }

    /// <summary>A word may change its font in the middle: a bold name and its comma stay on one line.</summary>
    private static IEnumerable<List<Piece>> GroupIntoWords(IEnumerable<Piece> pieces)
    {
        var word = new List<Piece>();
        foreach (var piece in pieces)
        {
            if (!piece.IsSpace && !piece.IsBreak)
            {
                word.Add(piece);
                continue;
            }
            if (word.Count > 0)
                yield return word;
            yield return [piece];
            word = [];
        }
        if (word.Count > 0)
            yield return word;
    }

    /// <summary>A word that is longer than a line may be broken after any letter.</summary>
    private static IEnumerable<List<Piece>> SplitIfLong(List<Piece> word, double width, Typeface typeface)
    {
        if (word.Sum(piece => piece.Width) <= width)
            return [word];
        return from piece in word
            from letter in PrintedLetters.Split(piece.Text)
            select new List<Piece> { piece with { Text = letter, Width = typeface.WidthOf(letter, piece.Font) } };
    }
}
