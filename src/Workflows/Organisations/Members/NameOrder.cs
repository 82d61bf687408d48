using System.Text;

namespace Procedures.Organisations;

/// <summary>
/// The order in which Vietnamese lists name people: by given name, which stands last, then family name and what is between. Ă, Â, Đ, Ê, Ô, Ơ, Ư are letters of
/// their own and come after the plain one; tones count when all letters of a word are the same. The keys are compared byte by byte, in memory and in both databases,
/// and do not depend on the host's language data: they are stored.
/// </summary>
public static class NameOrder
{
    private const char Breve = '\u0306',
        Circumflex = '\u0302',
        Horn = '\u031B';
    private const string Tones = "\u0300\u0309\u0303\u0301\u0323"; // huyền, hỏi, ngã, sắc, nặng

    // a few hundred words make up most names
    private static readonly Recent<string, string> Keys = new(2_048, Key);

    /// <summary>"Nguyễn Văn Ân" stands at Ân. A number behind the name is no given name.</summary>
    public static string Of(string name)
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
            if (Keys.Of(word) is { Length: > 0 } key)
                words[count++] = key;
        return string.Join(' ', words, 0, count);
    }

    // What follows z in ASCII makes a letter of its own; a tone stands at the end of its word, before any further letter.
    private static string Key(string word)
    {
        var key = new StringBuilder(word.Length + 2);
        var tone = -1;
        foreach (var letter in word.Normalize(NormalizationForm.FormD))
        {
            switch (Spelling.Of(letter))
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
