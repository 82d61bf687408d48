namespace Procedures.Organisations.Matching;

/// <summary>
/// Whether two spellings are one name: capitals, spaces, kinds of apostrophe, the place of a tone mark (Hòa, Hoà) and
/// composed or decomposed letters aside. Marks count: Hùng is not Hưng.
/// </summary>
public static class SameWords
{
    public static bool Are(string? a, string? b) => string.Equals(Of(a), Of(b), StringComparison.Ordinal);

    /// <summary>The form in which spellings are compared.</summary>
    public static string Of(string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return "";
        var plain = Spelling.Of(text);
        var made = new System.Text.StringBuilder(plain.Length);
        foreach (var letter in plain)
        {
            if (char.IsWhiteSpace(letter))
            {
                if (made.Length > 0 && made[^1] != ' ')
                    made.Append(' ');
            }
            else
            {
                made.Append(letter is '’' or '‘' or 'ʼ' or '`' or '´' ? '\'' : char.ToLowerInvariant(letter));
            }
        }
        if (made.Length > 0 && made[^1] == ' ')
            made.Length--;
        ToneMarks.MoveToSecondVowel(made);
        return made.ToString();
    }
}
