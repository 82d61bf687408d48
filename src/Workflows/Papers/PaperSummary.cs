using System.Net;
using System.Text.RegularExpressions;

namespace Procedures.Papers;

/// <summary>
/// The summary of a paper in a register, read from the paper's own text.
/// Templates mark the paper's type, its subject, its recipients and its signer.
/// </summary>
/// <param name="KeptAt">where the signed original is kept: the last line of the recipients</param>
public sealed partial record PaperSummary(
    string? Kind,
    string? About,
    string? Signer,
    string? Recipients,
    string? KeptAt
)
{
    private const string FilingPrefix = "Lưu";

    public static PaperSummary From(string html)
    {
        ImmutableArray<string> recipientLines =
        [
            .. Recipient()
                .Matches(RecipientList().Match(html).Value)
                .Select(line => ToPlainText(line.Groups["words"].Value).TrimStart('-', ' ').TrimEnd(';', '.', ' '))
                .Where(line => line.Length > 0 && !line.EndsWith(':')),
        ];
        var filingLine = recipientLines.LastOrDefault(line =>
            line.StartsWith(FilingPrefix, StringComparison.OrdinalIgnoreCase)
        );
        return new(
            TextOf(Title().Match(html)),
            TextOf(Subject().Match(html)),
            TextOf(Signature().Matches(html).LastOrDefault()),
            string.Join("; ", recipientLines.Where(line => line != filingLine)).NullIfBlank(),
            filingLine?[FilingPrefix.Length..].TrimOrNull()
        );
    }

    private static string? TextOf(Match? found) =>
        found is { Success: true } ? ToPlainText(found.Groups["words"].Value).NullIfBlank() : null;

    private static string ToPlainText(string html) =>
        Spaces().Replace(WebUtility.HtmlDecode(Tag().Replace(html, " ")), " ").Trim();

    private const RegexOptions Options =
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture | RegexOptions.Singleline;

    [GeneratedRegex("<h1[^>]*>(?<words>.*?)</h1>", Options)]
    private static partial Regex Title();

    [GeneratedRegex("""<p class="about">(?<words>.*?)</p>""", Options)]
    private static partial Regex Subject();

    [GeneratedRegex("""<ul class="to">.*?</ul>""", Options)]
    private static partial Regex RecipientList();

    [GeneratedRegex("<li[^>]*>(?<words>.*?)</li>", Options)]
    private static partial Regex Recipient();

    [GeneratedRegex(
        """<div class="sign">((?!</div>).)*<strong>(?!T/[ML] )(?<words>((?!</strong>).)*)</strong>""",
        Options
    )]
    private static partial Regex Signature();

    [GeneratedRegex("<[^>]*>", Options)]
    private static partial Regex Tag();

    [GeneratedRegex(@"\s+", Options)]
    private static partial Regex Spaces();
}
