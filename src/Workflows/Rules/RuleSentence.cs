using System.Text.RegularExpressions;

namespace Procedures.Rules;

/// <summary>
/// Keeps a rule's sentence in line with its value. If the value changes and the sentence was not edited, the new value is put into it. If
/// that fails, the user must rewrite it.
/// </summary>
internal static class RuleSentence
{
    /// <summary>The sentence with the new value in place of the old one; null: it must be written anew.</summary>
    public static string? WithNewValue(string sentence, RuleContent before, RuleContent after, Language language)
    {
        if (before.Equals(after) || !AppearsInSentence(after))
            return sentence;
        foreach (var (old, fresh) in ReplacementPairs(before, after, language))
        {
            var found = Regex.Matches(
                sentence,
                $@"(?<![\p{{L}}\p{{N}}/]){Regex.Escape(old)}(?![\p{{L}}\p{{N}}/])",
                RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
            );
            if (found is not [var only])
                continue;
            var replacement = char.IsUpper(sentence[only.Index]) ? fresh.UpperFirst() : fresh;
            return string.Concat(
                sentence.AsSpan(0, only.Index),
                replacement,
                sentence.AsSpan(only.Index + only.Length)
            );
        }
        return null;
    }

    /// <summary>Checks whether the value appears in the sentence as a word or number. Lists, grades and criteria are shown separately.</summary>
    private static bool AppearsInSentence(RuleContent content) =>
        content is ThresholdRule or DurationRule or CountRule or FlagRule or ExtensionRule or CapRule;

    /// <summary>Returns the ways in which the old and new values may be written in the sentence, longest first.</summary>
    private static IEnumerable<(string Old, string New)> ReplacementPairs(
        RuleContent before,
        RuleContent after,
        Language language
    )
    {
        if (
            before is not FlagRule
            && RuleValue.DescribeBriefly(before) is { } old
            && RuleValue.DescribeBriefly(after) is { } fresh
        )
            yield return (old.In(language), fresh.In(language));
        switch (before, after)
        {
            case (ThresholdRule { Threshold: var a }, ThresholdRule { Threshold: var b }) when a.Strict == b.Strict:
                yield return ($"{a.Part}/{a.Whole}", $"{b.Part}/{b.Whole}");
                break;
            case (CapRule a, CapRule b) when (a.AtLeast, a.Of, a.JoinBelow) == (b.AtLeast, b.Of, b.JoinBelow):
                yield return ($"{a.Part}/{a.Whole}", $"{b.Part}/{b.Whole}");
                break;
            case (ExtensionRule a, ExtensionRule b) when (a.Times, a.By) == (b.Times, b.By):
                yield return (language.Say(a.AtMost.Vi, a.AtMost.En), language.Say(b.AtMost.Vi, b.AtMost.En));
                break;
            case (DurationRule { Duration: var a }, DurationRule { Duration: var b })
                when a.Unit == b.Unit && a.Amount < 0 == b.Amount < 0:
                yield return (
                    Math.Abs(a.Amount).ToString(CultureInfo.InvariantCulture),
                    Math.Abs(b.Amount).ToString(CultureInfo.InvariantCulture)
                );
                break;
        }
    }
}
