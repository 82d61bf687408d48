using System.Text.RegularExpressions;
using Procedures.Rules;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Writes the legal grounds of a paper. A rule value names its source text, and often stays valid after that text is replaced. A paper
/// cites the generation of the regulation that is in force on the paper's date.
/// </summary>
public sealed partial class Citations(RuleBook rules)
{
    /// <summary>Returns the texts that a legal basis names, without the remarks that are meant for the screen.</summary>
    /// <param name="on">the day whose texts are cited; null: the texts that the basis names</param>
    public IEnumerable<string> List(string basis, DateOnly? on)
    {
        var texts = NextText()
            .Split(Remark().Replace(basis, ""))
            .Select(text => DashedDate().Replace(text, WithSlashes));
        return on is { } day
            ? texts.Select(text => CitationInForce(text, day)).Where(text => !IsDatedAfter(text, day))
            : texts;
    }

    /// <summary>Joins citations so that each text appears once, with all its articles.</summary>
    public static List<string> Join(IEnumerable<string> cited) =>
        [
            .. from citation in cited.Distinct()
            let articles = Articles().Match(citation).Value
            group articles by citation[..^articles.Length] into text
            select text.Key + string.Concat(text),
        ];

    /// <summary>
    /// Returns the generation that is in force on the day. A different generation numbers its articles differently, so it is cited as a
    /// whole.
    /// </summary>
    private string CitationInForce(string text, DateOnly day)
    {
        var inForce = rules.Regulations.FindInForce(IsNamed, day);
        return inForce is null || IsNamed(inForce)
            ? text
            : $"{inForce.Type} {NumberAndDate(inForce)} của {inForce.Issuer}";

        bool IsNamed(Generation generation) => text.Contains(NumberAndDate(generation), StringComparison.Ordinal);
    }

    private static string NumberAndDate(Generation generation) =>
        $"số {generation.Number}, ngày {generation.Date.Print()}";

    private static bool IsDatedAfter(string text, DateOnly day) =>
        DateOnly.TryParseExact(
            DateOfText().Match(text).Value,
            Dates.Pattern,
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var date
        )
        && date > day;

    private static string WithSlashes(Match date) =>
        string.Join('/', date.Value.Split('-').Select(part => part.PadLeft(2, '0')));

    /// <summary>
    /// Matches a remark at the end of a basis. It starts with a lower-case letter after a colon, semicolon or bracket, and is not an
    /// article.
    /// </summary>
    [GeneratedRegex(@"([:;] | \()(?!điều |điểm |khoản )\p{Ll}[^;]*$")]
    private static partial Regex Remark();

    [GeneratedRegex(@"; (?=\p{Lu})")]
    private static partial Regex NextText();

    [GeneratedRegex(@"\b\d{1,2}-\d{1,2}-\d{4}\b")]
    private static partial Regex DashedDate();

    [GeneratedRegex(@"(?<=, ngày )[\d/]{10}")]
    private static partial Regex DateOfText();

    [GeneratedRegex(", (điều|điểm|khoản) .*$")]
    private static partial Regex Articles();
}
