using System.Text;

namespace Procedures.Organisations;

/// <summary>
/// Builds sort keys for Vietnamese names: first the given name (the last word), then the family name and the middle names. Ă, Â, Đ, Ê, Ô,
/// Ơ, Ư are separate letters and follow the plain letter. Tones count only when all letters of a word are equal. The keys are compared byte
/// by byte, in memory and in both databases. They are stored, so they do not depend on the host's language data.
/// </summary>
public static class NameOrder
{
    private const char Breve = '\u0306',
        Circumflex = '\u0302',
        Horn = '\u031B';
    private const string Tones = "\u0300\u0309\u0303\u0301\u0323"; // the five tone marks, in dictionary order

    // a few hundred words make up most names
    private static readonly Recent<string, string> WordKeyCache = new(2_048, BuildWordKey);

    /// <summary>Returns the sort key: "Nguyễn Văn Ân" is sorted under Ân. A number after the name is not a given name.</summary>
    public static string GetKey(string name)
    {
        var words = name.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        var given = Array.FindLastIndex(words, word => word.Any(char.IsLetter));
        if (given < 0)
            return string.Join(' ', words);
        var first = words[given];
        Array.Copy(words, 0, words, 1, given);
        words[0] = first;
        var count = 0;
        foreach (var word in words)
            if (WordKeyCache.Get(word) is { Length: > 0 } key)
                words[count++] = key;
        return string.Join(' ', words, 0, count);
    }

    // The ASCII characters after z mark the special letters. A tone is a digit at the end of the word, so it sorts before any letter.
    private static string BuildWordKey(string word)
    {
        var key = new StringBuilder(word.Length + 2);
        var tone = -1;
        foreach (var letter in word.Normalize(NormalizationForm.FormD))
        {
            switch (Spelling.Normalize(letter))
            {
                case 'đ' or 'Đ':
                    key.Append("d{");
                    break;
                case Breve:
                    key.Append('{');
                    break;
                case Circumflex:
                    key.Append('|');
                    break;
                case Horn:
                    key.Append('}');
                    break;
                case var mark when Tones.Contains(mark, StringComparison.Ordinal):
                    tone = Tones.IndexOf(mark, StringComparison.Ordinal);
                    break;
                case var plain when char.IsLetterOrDigit(plain):
                    key.Append(char.ToLowerInvariant(plain));
                    break;
            }
        }
        return tone < 0 ? key.ToString() : key.Append((char)('1' + tone)).ToString();
    }
}
