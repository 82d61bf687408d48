using System.Text.RegularExpressions;

namespace Procedures.Journeys.Designer;

/// <summary>Finds English words and ids in a Vietnamese text.</summary>
internal static partial class Spelling
{
    public static IEnumerable<string> ForeignWordsIn(string text) =>
        AsciiWord().Matches(text).Select(word => word.Value).Where(word => !VietnameseSyllable().IsMatch(word));

    [GeneratedRegex(@"\b[A-Za-z][a-z][A-Za-z]*\b")]
    private static partial Regex AsciiWord();

    /// <summary>Matches a Vietnamese syllable without diacritics. An English id seldom matches.</summary>
    [GeneratedRegex(
        "^(ch|gh|kh|ngh?|nh|ph|qu|th|tr|[bcdghklmnprstvx])?[aeiouy]{1,3}(ng|nh|[mn])?$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex VietnameseSyllable();
}
