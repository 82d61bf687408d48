using System.Text.RegularExpressions;

namespace Procedures.Api.Application.Rules.Regulations.Texts;

/// <summary>
/// The terms by which texts are compared: syllables without accents, and pairs of them, because most Vietnamese words have two.
/// Numbers are not terms. Otherwise a value would prefer any passage that agrees with it.
/// </summary>
internal static partial class Terms
{
    /// <param name="Start">the position of its last syllable in the text</param>
    public readonly record struct Term(string Text, int Start);

    public static IEnumerable<string> Split(string text) => SplitWithPositions(text).Select(term => term.Text);

    public static IEnumerable<Term> SplitWithPositions(string text)
    {
        var (before, end) = ("", -1);
        foreach (Match word in Syllable().Matches(text))
        {
            var syllable = TextFolding.Fold(word.Value);
            yield return new(syllable, word.Index);
            if (word.Index == end + 1 && end > 0)
                yield return new($"{before} {syllable}", word.Index);
            (before, end) = (syllable, word.Index + word.Length);
        }
    }

    public static bool IsPair(string term) => term.Contains(' ');

    [GeneratedRegex(@"\p{L}+")]
    private static partial Regex Syllable();
}
