using System.Text.RegularExpressions;

namespace Procedures.Definitions;

/// <summary>
/// Fills the merge fields of texts. <c>{path}</c> is a value of the case. <c>{rule.id}</c> is the day's rule value in words, so that no
/// text repeats a number that the law may change.
/// </summary>
public static partial class Merge
{
    private const string Rule = "rule.";

    /// <summary>Replaces every <c>{path}</c> by its value as people read it, in both languages. An empty value prints nothing.</summary>
    /// <exception cref="Rules.RuleFaultException">A rule it names has no value on the day.</exception>
    public static Text Fill(Text text, IValues values) =>
        Fill(text, rule => values.RuleInWords(rule), path => values.Describe(path, values.GetValue(path)));

    /// <summary>Replaces only the <c>{rule.id}</c> fields. Use it for a text that is shown without a case.</summary>
    public static Text FillRules(Text text, Func<string, Text> inWords) =>
        Fill(text, inWords, path => new($"{{{path}}}"));

    private static Text Fill(Text text, Func<string, Text> inWords, Func<string, Text> valueAt)
    {
        return new(
            Filled(text.Vi, words => words.Vi),
            text.English is { } english ? Filled(english, words => words.En) : null
        );

        string Filled(string template, Func<Text, string> language) =>
            Placeholder()
                .Replace(template, match =>
                {
                    var name = match.Groups[1].Value;
                    var words = language(
                        name.StartsWith(Rule, StringComparison.Ordinal) ? inWords(name[Rule.Length..]) : valueAt(name)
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
                name.StartsWith(Rule, StringComparison.Ordinal)
                    ? Reference.Rule(name[Rule.Length..])
                    : Reference.Path(name)
            );

    [GeneratedRegex(@"\{([A-Za-z][\w.-]*)\}" + MoneyInWords.TypedUnit, RegexOptions.CultureInvariant)]
    private static partial Regex Placeholder();
}
