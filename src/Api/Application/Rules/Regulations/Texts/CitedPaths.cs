using System.Text.RegularExpressions;

namespace Procedures.Api.Application.Rules.Regulations.Texts;

/// <summary>Reads which clauses a citation names.</summary>
internal static partial class CitedPaths
{
    private const RegexOptions AnyCase = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    /// <summary>"điểm 9.3, 3.5.1b" gives 9.3 and 3.5.1.b. "điểm a khoản 2 Điều 5" gives 5.2.a.</summary>
    /// <returns>paths as in <see cref="Clause.Path"/></returns>
    public static string[] Parse(string? citation)
    {
        if (citation is null)
            return [];
        citation = Bracketed().Replace(citation, "");
        if (Article().Matches(citation) is [var article] && Paragraph().Match(citation) is { Success: true } paragraph)
        {
            var letter = Letter().Match(citation) is { Success: true } found ? $".{found.Value}" : "";
            return [$"{article.Value}.{paragraph.Value}{letter}"];
        }
        return [.. Numbered().Matches(citation).Select(match => match.Result("$1.$2").TrimEnd('.'))];
    }

    /// <summary>An item such as "(2)c" counts as the clause that contains it.</summary>
    [GeneratedRegex(@"\([0-9]+\)(\p{Ll}\b)?")]
    private static partial Regex Bracketed();

    [GeneratedRegex("(?<=điều )[0-9]+", AnyCase)]
    private static partial Regex Article();

    [GeneratedRegex("(?<=khoản )[0-9]+", AnyCase)]
    private static partial Regex Paragraph();

    [GeneratedRegex(@"(?<=điểm )\p{Ll}\b")]
    private static partial Regex Letter();

    [GeneratedRegex(@"([0-9]+(?:\.[0-9]+)*)\.?(\p{Ll}\b)?")]
    private static partial Regex Numbered();
}
