using System.Net;
using System.Text.RegularExpressions;
using Procedures.Papers;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>A paragraph of a paper that the office may word freely.</summary>
/// <param name="Id">the template and the passage's name: "submission.closing"</param>
/// <param name="Standard">the default text from the template, as plain text</param>
/// <param name="Words">the office's own words; null if it keeps the standard ones</param>
public sealed record FreePassage(string Id, string Standard, string? Words)
{
    /// <summary>The values of the case that the standard words have and the office's own words lack.</summary>
    public IReadOnlyList<string> Omitted { get; init; } = [];

    /// <summary>The values of the case in the standard words, each with the path of its merge field.</summary>
    internal IReadOnlyList<(string Path, string Text)> Values { get; init; } = [];

    /// <summary>
    /// Returns the office's words with the values that have changed since it wrote them. A value is replaced only where
    /// there is no doubt: the words have it once, and the case no longer has it in this passage.
    /// </summary>
    /// <param name="whenSaved">the same passage, with the values that it had when the words were saved</param>
    internal string? WordsUpdatedFrom(FreePassage whenSaved)
    {
        if (Words is not { } words)
            return null;
        var changes = new List<(Match Old, string New)>();
        foreach (var sameText in whenSaved.Values.GroupBy(value => value.Text, value => value.Path))
        {
            var current = Values.Where(value => sameText.Contains(value.Path)).Select(value => value.Text).Distinct();
            if (current.ToArray() is not [var text] || Values.Any(value => value.Text == sameText.Key))
                continue;
            var wholeValue = $@"(?<![\w/]){Regex.Escape(sameText.Key)}(?![\w/])";
            if (Regex.Matches(words, wholeValue) is [var old] && !changes.Exists(change => Overlap(change.Old, old)))
                changes.Add((old, text));
        }
        foreach (var (old, text) in changes.OrderByDescending(change => change.Old.Index))
            words = words.Remove(old.Index, old.Length).Insert(old.Index, text);
        return words;
    }

    private static bool Overlap(Match first, Match second) =>
        first.Index < second.Index + second.Length && second.Index < first.Index + first.Length;
}

/// <summary>A segment of a printed paper, as HTML.</summary>
/// <param name="Passage">null if the segment cannot be edited</param>
public sealed record PaperSegment(string Html, FreePassage? Passage);

/// <summary>The place of a free passage in a printed paper.</summary>
internal sealed record FreeParagraph(string Id, int Start, int End, string StartTag)
{
    /// <summary>Returns the HTML that replaces it. Each line becomes a paragraph.</summary>
    public string ToHtml(string words)
    {
        var lines = words.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return string.Join('\n', lines.Select(line => $"{StartTag}{WebUtility.HtmlEncode(line)}</p>"));
    }
}

/// <summary>
/// Finds the free passages of a printed paper. A template marks one with a class: <c>&lt;p class="free-closing"&gt;</c>.
/// Merged values are escaped, so they cannot make such a mark.
/// </summary>
internal static partial class FreePassages
{
    public static IEnumerable<FreeParagraph> List(string html, CasePaper paper)
    {
        // one text cannot be right for each of several papers, or for all cases of a list
        if (paper.Definition.Rows is not null || paper.Definition.List)
            return [];
        return Paragraph()
            .Matches(html)
            .GroupBy(paragraph => paragraph.Groups["name"].Value)
            .Where(sameName => sameName.Count() == 1)
            .Select(sameName => sameName.Single())
            .Select(paragraph => new FreeParagraph(
                $"{paper.Definition.Template ?? TemplateTexts.DefaultTemplate}.{paragraph.Groups["name"].Value}",
                paragraph.Index,
                paragraph.Index + paragraph.Length,
                paragraph.Groups["tag"].Value
            ));
    }

    public static string PlainText(string html)
    {
        var lines = html.Replace("<br>", "\n", StringComparison.Ordinal);
        return WebUtility.HtmlDecode(Tag().Replace(lines, "")).Trim();
    }

    [GeneratedRegex(
        """(?<tag><p class="(?:[\w -]* )?free-(?<name>[a-z0-9-]+)(?: [\w -]*)?">).*?</p>""",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Paragraph();

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex Tag();
}
