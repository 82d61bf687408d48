namespace Procedures.Organisations.Matching;

/// <summary>
/// Checks whether two spellings are the same name. Ignores case, spaces, the kind of apostrophe, the position of a tone mark (Hòa, Hoà),
/// and whether letters are composed or decomposed. Diacritics count: Hùng is not Hưng.
/// </summary>
public static class SameWords
{
    public static bool AreEqual(string? a, string? b) =>
        string.Equals(Normalize(a), Normalize(b), StringComparison.Ordinal);

    /// <summary>The form in which spellings are compared.</summary>
    public static string Normalize(string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return "";
        var plain = Spelling.Normalize(text);
        var result = new System.Text.StringBuilder(plain.Length);
        foreach (var letter in plain)
        {
            if (char.IsWhiteSpace(letter))
            {
                if (result.Length > 0 && result[^1] != ' ')
                    result.Append(' ');
            }
            else
            {
                result.Append(Spelling.IsApostrophe(letter) ? '\'' : char.ToLowerInvariant(letter));
            }
        }
        if (result.Length > 0 && result[^1] == ' ')
            result.Length--;
        ToneMarks.MoveToSecondVowel(result);
        return result.ToString();
    }
}
