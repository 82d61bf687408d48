using System.Buffers;
using System.Text;

namespace Procedures;

/// <summary>Normalises texts that look the same to one form, before they are compared, hashed, cut or stored.</summary>
public static class Spelling
{
    private const string Breaks = "\v\f\u0085\u2028\u2029";

    /// <summary>Unicode has no such character, and .NET refuses to normalise a text with it.</summary>
    private const char NoCharacter = '\uFFFE';

    /// <summary>Characters that require a letter-by-letter pass: control characters, look-alikes of Đ, surrogates.</summary>
    private static readonly SearchValues<char> SpecialCharacters = SearchValues.Create([
        NoCharacter,
        .. Enumerable
            .Range(0, 0xE000)
            .Select(code => (char)code)
            .Where(letter =>
                char.IsSurrogate(letter)
                || char.IsControl(letter) && letter is not ('\n' or '\r' or '\t')
                || Breaks.Contains(letter, StringComparison.Ordinal)
                || Normalize(letter) != letter
            ),
    ]);

    /// <summary>
    /// Composes letters (NFC) and puts Đ in place of its Icelandic and African look-alikes, which old converters write. Removes control
    /// characters except line ends and tabs, because databases refuse some of them. Half a surrogate pair is dropped. Signs pasted from Word
    /// become their Unicode signs (<see cref="PastedSigns"/>).
    /// </summary>
    public static string Normalize(string text)
    {
        text = PastedSigns.Replace(text);
        if (!text.AsSpan().ContainsAny(SpecialCharacters))
            return text.Normalize(NormalizationForm.FormC);
        var cleaned = new StringBuilder(text.Length);
        foreach (var rune in WithLineFeeds(text).EnumerateRunes())
        {
            if (
                rune == Rune.ReplacementChar
                || rune.Value == NoCharacter
                || Rune.IsControl(rune) && rune.Value is not ('\n' or '\r' or '\t')
            )
                continue;
            if (rune.IsBmp)
                cleaned.Append(Normalize((char)rune.Value));
            else
                cleaned.Append(rune);
        }
        return cleaned.ToString().Normalize(NormalizationForm.FormC);
    }

    /// <summary>The text with a line feed for each line break or page break that Word or PowerPoint has put into it.</summary>
    internal static string WithLineFeeds(string text) =>
        Breaks.Aggregate(text, (replaced, mark) => replaced.Replace(mark, '\n'));

    /// <summary>Keyboards and Word write the apostrophe of a name such as H’Nhoan in all these ways.</summary>
    internal static bool IsApostrophe(char sign) => sign is '\'' or '’' or '‘' or 'ʼ' or '`' or '´';

    /// <summary>Converts a typed date or number to ASCII characters. Phones and some keyboards write "０５/０２/2026".</summary>
    public static string NormalizeDigits(string? typed)
    {
        const char First = '\uFF01',
            Last = '\uFF5E';
        var text = Normalize(typed ?? "").Trim();
        return text.AsSpan().ContainsAnyInRange(First, Last)
            ? string.Concat(
                text.Select(letter => letter is >= First and <= Last ? (char)(letter - First + '!') : letter)
            )
            : text;
    }

    /// <summary>Replaces the look-alikes Ð (U+00D0) and Ɖ (U+0189) with Đ (U+0110), and their lower-case forms with đ.</summary>
    public static char Normalize(char letter) =>
        letter switch
        {
            '\u00D0' or '\u0189' => 'Đ',
            '\u00F0' or '\u0256' => 'đ',
            _ => letter,
        };

    /// <summary>The beginning of a text, never ending in the middle of a letter.</summary>
    public static string Truncate(string text, int length)
    {
        if (text.Length <= length)
            return text;
        while (length > 0 && ContinuesLetter(text[length]))
            length--;
        return text[..length];
    }

    /// <summary>Shortens a long text in the middle, because file names differ at their beginning or their end.</summary>
    public static string Shorten(string text, int length)
    {
        if (text.Length <= length)
            return text;
        var ending = text.Length - length / 4;
        while (ending < text.Length && ContinuesLetter(text[ending]))
            ending++;
        return $"{Truncate(text, length - 1 - (text.Length - ending)).TrimEnd()}…{text[ending..].TrimStart()}";
    }

    private static bool ContinuesLetter(char letter) =>
        char.IsLowSurrogate(letter)
        || CharUnicodeInfo.GetUnicodeCategory(letter)
            is UnicodeCategory.NonSpacingMark
                or UnicodeCategory.EnclosingMark;
}
