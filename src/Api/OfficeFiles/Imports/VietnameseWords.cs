using System.Buffers;
using System.Collections.Frozen;
using System.Text;
using System.Text.RegularExpressions;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Says how much a text looks like Vietnamese, so that its readings in several fonts can be compared.</summary>
internal static partial class VietnameseWords
{
    /// <summary>Characters that old fonts use for letters, and that no language of Vietnam has.</summary>
    private static readonly SearchValues<char> ForeignLetters = SearchValues.Create(
        "¡¢£¤¥¦§¨©ª«¬\u00AD®µ¶·¸¹»¼½¾ÄÅÆÇËÎÏÖ×ØÛÜÞßäåæçëîïö÷øûüþ"
    );

    private static readonly char[] Separators = [' ', ',', '.', '-', '(', ')'];

    /// <summary>Common words of names that are also valid words when they are read in another font, or that such a reading gives.</summary>
    private static readonly FrozenSet<string> CommonNameWords = (
        "lê ngô tô lý lò võ vũ bùi phùng nông sùng tùng hùng dũng hòa hoà tâm vân công thúy thùy thụy tú phú phúc cúc trúc bình "
        + "lộc hội thế tiến lực trực phụng thục hóa kiên liên yên nguyên trâm ngân lâm châu khôi nhân quân tân dân hân quyên duyên "
        + "uyên thiên thông khánh thái giáp bá trí chí chính bích xuân thôn bộ"
    )
        .Split(' ')
        .ToFrozenSet();

    public static bool HasForeignLetter(string text) => text.AsSpan().ContainsAny(ForeignLetters);

    /// <summary>One point for each word that is spelled as a Vietnamese syllable, and another if it is common in names.</summary>
    public static int Score(string text) =>
        NonAsciiWords(text)
            .Sum(word =>
                !IsSyllable(word) ? 0
                : CommonNameWords.Contains(word.ToLowerInvariant()) ? 2
                : 1
            );

    public static bool AreAllSyllables(string text) => NonAsciiWords(text).All(IsSyllable);

    public static bool HasNoSyllable(string text) => !text.Split(Separators).Any(IsSyllable);

    /// <summary>ASCII words are left out, because they read the same in every font.</summary>
    private static IEnumerable<string> NonAsciiWords(string text) =>
        text.Split(Separators, StringSplitOptions.RemoveEmptyEntries).Where(word => !Ascii.IsValid(word));

    private static bool IsSyllable(string word)
    {
        if (CapitalInside().IsMatch(word))
            return false;
        var letters = word.ToLowerInvariant().Normalize(NormalizationForm.FormD);
        return Tone().Count(letters) <= 1 && Syllable().IsMatch(Tone().Replace(letters, "").Normalize());
    }

    [GeneratedRegex(@"[a-z]\p{Lu}")]
    private static partial Regex CapitalInside();

    [GeneratedRegex("[\u0300\u0301\u0303\u0309\u0323]")]
    private static partial Regex Tone();

    [GeneratedRegex(
        "^(?:ngh?|g[hi]|[kn]h|[pct]h|qu|tr|[bcdđghklmnprstvx])?"
            + "(?:(?:[aăâeêioôơuưy]|iê|yê|o[aăeo]|u[âêôy]|uyê|ươ)(?:ng|nh|ch|[cmnpt])?"
            + "|a[iouy]|â[uy]|eo|êu|i[au]|[iy]êu|oi|oa[ioy]|oeo|[ôơ]i|u[aiơ]|uây|uôi|uy[au]|ư[aiu]|ươ[iu])$"
    )]
    private static partial Regex Syllable();
}
