using System.Text;
using AngleSharp.Html.Parser;
using AngleSharp.Text;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>A character that none of our fonts has.</summary>
/// <param name="Around">the words around it, with a box in its place</param>
public sealed record MissingCharacter(string Sign, string Around);

/// <summary>Decides which letters of a text a PDF can print.</summary>
public static class PrintedLetters
{
    /// <summary>Printed in place of a character that no font has.</summary>
    public const string Box = "□";

    private const int LettersAround = 20;

    /// <summary>Returns each character that a PDF prints as a box, with its first occurrence.</summary>
    public static IReadOnlyList<MissingCharacter> MissingIn(string html)
    {
        // Read tokens only: the DOM tree of a long paper would take hundreds of megabytes.
        using var paper = new TextSource(html);
        var missing = new Dictionary<string, MissingCharacter>();
        foreach (var text in paper.Tokenize(options: null).Where(token => token.Type == HtmlTokenType.Character))
        {
            var words = PastedSigns
                .Replace(text.Data)
                .Split([' ', '\t', '\r', '\n', '\f'], StringSplitOptions.RemoveEmptyEntries);
            var line = string.Join(' ', words);
            if (FontFile.Regular.CanPrint(line) && line.IsNormalized())
                continue;
            var letters = Split(line).ToList();
            foreach (var (at, letter) in letters.Index())
                if (IsMissing(letter) && !missing.ContainsKey(letter))
                    missing[letter] = new(letter, ContextAround(letters, at));
        }
        return [.. missing.Values];
    }

    /// <summary>
    /// Splits a text into letters, each with its accents. It joins a letter with its accents where Unicode can, so that a search finds it.
    /// Invisible characters are left out.
    /// </summary>
    internal static IEnumerable<string> Split(string text)
    {
        var visible = string.Concat(text.EnumerateRunes().Where(IsVisible)).Normalize();
        var letters = StringInfo.GetTextElementEnumerator(visible);
        while (letters.MoveNext())
            yield return letters.GetTextElement();
    }

    private static bool IsVisible(Rune sign)
    {
        var isVariationSelector = sign.Value is >= 0xFE00 and <= 0xFE0F;
        var isBroken = sign == Rune.ReplacementChar || sign.Value is 0xFFFE or 0xFFFF;
        return !isVariationSelector
            && !isBroken
            && Rune.GetUnicodeCategory(sign) is not (UnicodeCategory.Format or UnicodeCategory.Control);
    }

    private static bool IsMissing(string letter) =>
        !FontFile.Regular.CanPrint(letter) && !FontFile.Symbols.CanPrint(letter);

    private static string ContextAround(List<string> letters, int at)
    {
        var from = Math.Max(at - LettersAround, 0);
        var to = Math.Min(at + LettersAround + 1, letters.Count);
        var shown = letters[from..to].Select(letter => IsMissing(letter) ? Box : letter);
        return $"{(from > 0 ? "…" : "")}{string.Concat(shown)}{(to < letters.Count ? "…" : "")}";
    }
}
