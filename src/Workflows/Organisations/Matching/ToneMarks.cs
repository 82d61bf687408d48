using System.Text;

namespace Procedures.Organisations.Matching;

/// <summary>
/// A keyboard setting puts the tone mark of "oa", "oe" and "uy" on the first vowel or on the second: Hòa or Hoà, Thúy or Thuý.
/// Both are the same word.
/// </summary>
internal static class ToneMarks
{
    // each row: the plain vowel, then the five tones
    private const string A = "aàáảãạ",
        E = "eèéẻẽẹ",
        O = "oòóỏõọ",
        U = "uùúủũụ",
        Y = "yỳýỷỹỵ";

    private static readonly (string First, string Second)[] Pairs = [(O, A), (O, E), (U, Y)];

    /// <summary>Moves each such mark to the second vowel. The letters must be lower case and composed.</summary>
    public static void MoveToSecondVowel(StringBuilder text)
    {
        for (var at = 0; at + 1 < text.Length; at++)
            foreach (var (first, second) in Pairs)
            {
                var tone = text[at + 1] == second[0] ? first.IndexOf(text[at], StringComparison.Ordinal) : -1;
                if (tone <= 0)
                    continue;
                text[at] = first[0];
                text[at + 1] = second[tone];
            }
    }
}
