using System.Text;

namespace Procedures;

/// <summary>
/// The search form of a text: "Nguyễn  Đức" → "nguyen duc". Diacritics are dropped from composed and decomposed
/// letters, đ and its look-alikes become d, letters become lower case, and spaces are collapsed. It is stored in one
/// column and searched with LIKE for each word.
/// </summary>
public static class Folded
{
    public static string Of(string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return "";
        var folded = new StringBuilder(text.Length);
        foreach (var letter in text.Normalize(NormalizationForm.FormD))
        {
            if (char.IsWhiteSpace(letter))
            {
                if (folded.Length > 0 && folded[^1] != ' ')
                    folded.Append(' ');
            }
            else if (
                CharUnicodeInfo.GetUnicodeCategory(letter)
                is not (UnicodeCategory.NonSpacingMark or UnicodeCategory.Control or UnicodeCategory.Format)
            )
            {
                folded.Append(Spelling.Of(letter) is 'đ' or 'Đ' ? 'd' : char.ToLowerInvariant(letter));
            }
        }
        return folded.ToString().TrimEnd();
    }
}
