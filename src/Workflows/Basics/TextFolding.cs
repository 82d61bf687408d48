using System.Text;

namespace Procedures;

/// <summary>
/// The search form of a text: "Nguyễn  Đức" → "nguyen duc", "Y-Krŭng H’Ƀrơi" → "y krung h broi". It needs only an ordinary keyboard.
/// Diacritics and strokes are dropped, and letters become lower case. An apostrophe, or a hyphen between two letters,
/// separates words as a space does. It is stored in one column and searched with LIKE for each word.
/// </summary>
public static class TextFolding
{
    public static string Fold(string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return "";
        var folded = new StringBuilder(text.Length);
        foreach (var sign in text.Normalize(NormalizationForm.FormD))
        {
            if (char.IsWhiteSpace(sign) || Spelling.IsApostrophe(sign))
            {
                if (folded.Length > 0 && folded[^1] != ' ')
                    folded.Append(' ');
            }
            else if (IsKept(sign))
            {
                if (folded is [.., var before, '-'] && char.IsLetter(before) && char.IsLetter(sign))
                    folded[^1] = ' ';
                folded.Append(ToPlainLetter(sign));
            }
        }
        return folded.ToString().TrimEnd();
    }

    private static bool IsKept(char sign) =>
        CharUnicodeInfo.GetUnicodeCategory(sign)
            is not (UnicodeCategory.NonSpacingMark or UnicodeCategory.Control or UnicodeCategory.Format);

    private static char ToPlainLetter(char sign) =>
        Spelling.Normalize(sign) switch
        {
            'đ' or 'Đ' => 'd',
            'ƀ' or 'Ƀ' => 'b',
            >= '\u2010' and <= '\u2015' => '-',
            _ => char.ToLowerInvariant(sign),
        };
}
