using System.Text.RegularExpressions;
using Procedures.Api.Application.Papers.Printing.Blanks;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Enforces two rules on a paper, whatever its template merges: the sender is not an addressee, and the person
/// concerned does not sign for the organisation. It works on a paper with its <see cref="BlankMarks"/>.
/// </summary>
internal static partial class PaperParties
{
    private const string ByHand = $"""<span class="pen">{TemplateCatalogue.Blank}{TemplateCatalogue.Blank}</span>""";

    private static readonly string[] Separators = [", ", " và "];

    /// <summary>Leaves the sender out of the addressees. If it is the only one, it becomes a blank.</summary>
    public static string WithoutAddressee(string printed, string sender) =>
        Addressees().Replace(printed, line => RemoveSender(line.Value, sender));

    /// <summary>Leaves a name to be written by hand wherever a signature takes it from one of these fields.</summary>
    public static string WithoutSigner(string printed, string name, IReadOnlySet<string> fields) =>
        Signature()
            .Replace(printed, signature =>
            {
                var html = signature.Value;
                foreach (var place in BlankMarks.List(html).Reverse())
                {
                    if (fields.Contains(place.Name.Split('.')[^1]) && FreePassages.PlainText(place.Html) == name)
                        html = html[..place.Start] + ByHand + html[place.End..];
                }
                return html;
            });

    private static string RemoveSender(string line, string sender)
    {
        foreach (var place in BlankMarks.List(line).Where(place => FreePassages.PlainText(place.Html) == sender))
        {
            var before = line[..place.Start];
            var after = line[place.End..];
            var leading = Separators.FirstOrDefault(words => before.EndsWith(words, StringComparison.Ordinal));
            var trailing = Separators.FirstOrDefault(words => after.StartsWith(words, StringComparison.Ordinal));
            var isFirst = FreePassages.PlainText(before).Length == 0;
            var isLast = FreePassages.PlainText(after).Length == 0;

            // if none of these tests matches, the name is part of another addressee, such as the members of the cell
            if (isFirst && isLast)
                return before + BlankMarks.Emptied(line, place) + after;
            if (isFirst && trailing is not null)
                return RemoveSender(before + after[trailing.Length..], sender);
            if (leading is not null && (isLast || trailing is not null))
                return RemoveSender(before[..^leading.Length] + after, sender);
        }
        return line;
    }

    [GeneratedRegex("(?<=Kính (gửi|trình):).*?(?=</p>)", RegexOptions.ExplicitCapture)]
    private static partial Regex Addressees();

    [GeneratedRegex("""<div class="sign">.*?</div>""", RegexOptions.Singleline)]
    private static partial Regex Signature();
}
