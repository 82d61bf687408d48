using System.Net;
using System.Text.RegularExpressions;
using Procedures.Definitions;
using Procedures.Papers;

namespace Procedures.Publishing;

/// <summary>Quotes the paragraphs that a new version adds to its papers, or removes from them.</summary>
public static partial class WordingChanges
{
    /// <param name="templates">what a paper says if its workflow does not reword it</param>
    public static IEnumerable<DefinitionChange> Between(Definition before, Definition after, TemplateTexts templates)
    {
        foreach (var paper in after.Papers)
        {
            var oldPaper = paper.In(before);
            if (oldPaper is null || oldPaper.Html == paper.Html && oldPaper.Wording == paper.Wording)
                continue;
            var step = paper.Of.FirstOrDefault(after.Nodes.ContainsKey);
            var oldText = ParagraphsOf(oldPaper, before, templates);
            var newText = ParagraphsOf(paper, after, templates);
            foreach (var words in oldText.Except(newText))
                yield return new(
                    step,
                    new(
                        $"Văn bản “{paper.Name.Vi}” bỏ đoạn: “{words}”",
                        $"Removed from the paper “{paper.Name.En}”: “{words}”"
                    )
                );
            foreach (var words in newText.Except(oldText))
                yield return new(
                    step,
                    new(
                        $"Văn bản “{paper.Name.Vi}” thêm đoạn: “{words}”",
                        $"Added to the paper “{paper.Name.En}”: “{words}”"
                    )
                );
        }
    }

    private static string[] ParagraphsOf(PrintedPaper paper, Definition definition, TemplateTexts templates)
    {
        var html = paper.OwnTextIn(definition) ?? templates[paper.Template ?? TemplateTexts.Plain] ?? "";
        var labels = PaperWording
            .FieldsOf(definition, paper)
            .ToDictionary(field => field.Path, field => field.Label.Vi);
        return ParagraphsOf(html, labels);
    }

    /// <param name="labels">the names of the fields, by path</param>
    internal static string[] ParagraphsOf(string html, Dictionary<string, string> labels)
    {
        var paragraphs = EndOfParagraph().Split(PaperTemplate.Mark().Replace(html, WordsOf));
        return [.. paragraphs.Select(Plain).Where(words => words.Length > 0)];

        // a field is shown by its name, and a condition prints nothing
        string WordsOf(Match mark)
        {
            var path = mark.Groups["word"].Value;
            return mark.Groups["sign"].Length > 0 || path is "else" ? "" : $"[{labels.GetValueOrDefault(path, path)}]";
        }
    }

    private static string Plain(string html) => WebUtility.HtmlDecode(TagsAndSpaces().Replace(html, GapOf)).Trim();

    private static string GapOf(Match gap) => InlineTags().IsMatch(gap.Value) ? "" : " ";

    [GeneratedRegex(@"</(?:p|h\d|li|tr)>")]
    private static partial Regex EndOfParagraph();

    [GeneratedRegex(@"(?:<[^<>]*>|\s)+")]
    private static partial Regex TagsAndSpaces();

    [GeneratedRegex("^(?:</?(?:span|strong|em)[^<>]*>)+$")]
    private static partial Regex InlineTags();
}
