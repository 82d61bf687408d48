using Procedures.Definitions;
using Procedures.Papers;

namespace Procedures.Publishing;

/// <summary>Quotes the paragraphs that a new version adds to its papers, or removes from them.</summary>
public static class WordingChanges
{
    /// <param name="templates">what a paper says if its workflow does not reword it</param>
    public static IEnumerable<DefinitionChange> Between(Definition before, Definition after, TemplateTexts templates)
    {
        foreach (var paper in after.Papers)
        {
            var oldPaper = paper.FindInVersion(before);
            if (oldPaper is null || oldPaper.Html == paper.Html && oldPaper.Wording == paper.Wording)
                continue;
            var step = paper.Of.FirstOrDefault(after.Nodes.ContainsKey);
            var oldText = ParagraphsOf(oldPaper, before, templates);
            var newText = ParagraphsOf(paper, after, templates);
            foreach (var paragraph in oldText.Except(newText))
                yield return new(
                    step,
                    new(
                        $"Văn bản “{paper.Name.Vi}” bỏ đoạn: “{paragraph}”",
                        $"Removed from the paper “{paper.Name.En}”: “{paragraph}”"
                    )
                );
            foreach (var paragraph in newText.Except(oldText))
                yield return new(
                    step,
                    new(
                        $"Văn bản “{paper.Name.Vi}” thêm đoạn: “{paragraph}”",
                        $"Added to the paper “{paper.Name.En}”: “{paragraph}”"
                    )
                );
        }
    }

    private static string[] ParagraphsOf(PrintedPaper paper, Definition definition, TemplateTexts templates)
    {
        var html = paper.InlineTemplateIn(definition)
            ?? templates[paper.Template ?? TemplateTexts.DefaultTemplate]
            ?? "";
        return new ReadableText((definition, paper)).ParagraphsOf(html);
    }
}
