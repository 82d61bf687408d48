using System.Text;
using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Normalises the texts in files.</summary>
public static class CellText
{
    /// <summary>
    /// Composes letters with their diacritics (NFC), collapses whitespace, and removes invisible characters.
    /// </summary>
    public static string Clean(string text)
    {
        if (IsClean(text))
            return text;
        var clean = new StringBuilder(text.Length);
        foreach (var letter in text.Normalize(NormalizationForm.FormC).Select(Spelling.Normalize))
            if (char.IsWhiteSpace(letter) || letter == '\u00A0')
            {
                if (clean.Length > 0 && clean[^1] != ' ')
                    clean.Append(' ');
            }
            else if (
                CharUnicodeInfo.GetUnicodeCategory(letter) is not (UnicodeCategory.Control or UnicodeCategory.Format)
            )
                clean.Append(letter);
        return clean.ToString().TrimEnd();
    }

    private static bool IsClean(string text)
    {
        var before = ' ';
        foreach (var letter in text)
        {
            if (letter is < ' ' or > '~' || (letter == ' ' && before == ' '))
                return false;
            before = letter;
        }
        return before != ' ' || text.Length == 0;
    }

    /// <summary>
    /// Returns a key for comparing titles and names of organisations: lower case, without diacritics, punctuation or leading zeros.
    /// </summary>
    public static string Key(string text)
    {
        var key = new StringBuilder(text.Length);
        foreach (var letter in TextFolding.Fold(text))
        {
            if (!char.IsLetterOrDigit(letter))
            {
                if (key.Length > 0 && key[^1] != ' ')
                    key.Append(' ');
                continue;
            }
            if (char.IsAsciiDigit(letter) && key.Length > 0 && key[^1] == '0' && (key.Length == 1 || key[^2] == ' '))
                key.Length--;
            key.Append(letter);
        }
        return key.ToString().TrimEnd();
    }

    /// <summary>
    /// Converts "SIU H’MẪU" to "Siu H’Mẫu". Returns null if the name is not all in capitals.
    /// Old fonts have no capitals with diacritics, so "NGUYễN" counts as capitals.
    /// </summary>
    public static string? FromCapitals(string name, FontEncoding font = FontEncoding.Unicode)
    {
        var upperCount = 0;
        var lowerCount = 0;
        foreach (var letter in name)
            if (font == FontEncoding.Tcvn3 && letter > '~')
                continue;
            else if (char.IsUpper(letter))
                upperCount++;
            else if (char.IsLower(letter))
                lowerCount++;
        return lowerCount == 0 && upperCount > 1 ? PersonNames.Capitalised(name) : null;
    }
}
