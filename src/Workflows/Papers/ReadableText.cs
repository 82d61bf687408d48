using System.Net;
using System.Text.RegularExpressions;
using Procedures.Checks;
using Procedures.Definitions;

namespace Procedures.Papers;

/// <summary>Shows the text of a paper to people: without markup, and with the name of each field in square brackets.</summary>
/// <param name="use">a paper that has this text; null if none is known</param>
internal sealed partial class ReadableText((Definition Definition, PrintedPaper Paper)? use)
{
    private Dictionary<string, Text> Labels => field ??= PaperFields.Labels(use);

    public Text LabelOf(string path) =>
        Labels.GetValueOrDefault(path) ?? (use is { } known ? NamedField.LabelOf(known.Definition, path) : new(path));

    /// <summary>
    /// Returns the paragraphs as plain text. Papers are in Vietnamese, so fields get their Vietnamese names.
    /// </summary>
    public string[] ParagraphsOf(string html)
    {
        var paragraphs = EndOfParagraph().Split(PaperTemplate.Mark().Replace(html, ReadableFormOf));
        return [.. paragraphs.Select(ToPlainText).Where(words => words.Length > 0)];
    }

    /// <summary>A condition prints nothing, and a slash separates its alternatives.</summary>
    private string ReadableFormOf(Match mark)
    {
        var path = mark.Groups["word"].Value;
        if (path == "else")
            return "/";
        var isField = mark.Groups["sign"].Length == 0 && path.Length > 0;
        return isField ? $"[{LabelOf(path.Replace("@root.", "", StringComparison.Ordinal)).Vi}]" : "";
    }

    private static string ToPlainText(string html) =>
        WebUtility.HtmlDecode(TagsAndSpaces().Replace(html, GapOf)).Trim();

    private static string GapOf(Match gap) => InlineTags().IsMatch(gap.Value) ? "" : " ";

    [GeneratedRegex(@"</(?:p|h\d|li|tr)>")]
    private static partial Regex EndOfParagraph();

    [GeneratedRegex(@"(?:<[^<>]*>|\s)+")]
    private static partial Regex TagsAndSpaces();

    [GeneratedRegex("^(?:</?(?:span|strong|em)[^<>]*>)+$")]
    private static partial Regex InlineTags();
}
