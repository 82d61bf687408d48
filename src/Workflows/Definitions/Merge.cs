using System.Text.RegularExpressions;

namespace Procedures.Definitions;

/// <summary>
/// Fills the merge fields of texts. <c>{path}</c> is a value of the case. <c>{rule.id}</c> is the day's rule value in words, so that no
/// text repeats a number that the law may change.
/// </summary>
public static partial class Merge
{
    private const string RulePrefix = "rule.";

    /// <summary>Replaces every <c>{path}</c> by its value as people read it, in both languages. An empty value prints nothing.</summary>
    /// <exception cref="Rules.RuleFaultException">A rule it names has no value on the day.</exception>
    public static Text Fill(Text text, IValues values) =>
        Fill(text, rule => values.RuleInWords(rule), path => values.Describe(path, values.GetValue(path)));

    /// <summary>Replaces only the <c>{rule.id}</c> fields. Use it for a text that is shown without a case.</summary>
    public static Text FillRules(Text text, Func<string, Text> describeRule) =>
        Fill(text, describeRule, path => new($"{{{path}}}"));

    private static Text Fill(Text text, Func<string, Text> describeRule, Func<string, Text> describePath)
    {
        return new(
            FillTemplate(text.Vi, words => words.Vi),
            text.English is { } english ? FillTemplate(english, words => words.En) : null
        );

        string FillTemplate(string template, Func<Text, string> language) =>
            Placeholder()
                .Replace(template, match =>
                {
                    var name = match.Groups[1].Value;
                    var words = language(
                        name.StartsWith(RulePrefix, StringComparison.Ordinal)
                            ? describeRule(name[RulePrefix.Length..])
                            : describePath(name)
                    );
                    var hasUnit =
                        words.EndsWith(" đồng", StringComparison.Ordinal)
                        || words.EndsWith(" VND", StringComparison.Ordinal);
                    return hasUnit ? words : words + match.Groups["unit"].Value;
                });
    }

    /// <summary>The paths and rules that a text merges.</summary>
    public static IEnumerable<Reference> References(Text text) =>
        Placeholder()
            .Matches($"{text.Vi} {text.English}")
            .Select(match => match.Groups[1].Value)
            .Distinct()
            .Select(name =>
                name.StartsWith(RulePrefix, StringComparison.Ordinal)
                    ? Reference.Rule(name[RulePrefix.Length..])
                    : Reference.Path(name)
            );

    [GeneratedRegex(@"\{([A-Za-z][\w.-]*)\}" + MoneyInWords.TypedUnit, RegexOptions.CultureInvariant)]
    private static partial Regex Placeholder();
}
