using System.Text.RegularExpressions;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Rehearsing;

/// <summary>Prints the papers of a rehearsal, and finds the fields of forms that leave a dotted line.</summary>
internal sealed partial class PaperGaps(Definition draft, TemplateSet templates, Citations citations)
{
    private const int MaxNamedFields = 4;
    private const int MaxPaths = 6;

    private readonly Dictionary<PrintedPaper, PreparedTemplate> prepared = [];

    /// <summary>A template without its shared parts, and the fields of forms that it prints.</summary>
    private sealed record PreparedTemplate(TemplateEngine Engine, PaperField[] Fields);

    /// <summary>Reports each paper once.</summary>
    public IEnumerable<RehearsalFinding> List(Rehearsal rehearsal)
    {
        var reported = new HashSet<PrintedPaper>();
        foreach (var moment in rehearsal.Papers.GroupBy(paper => paper.Node).SelectMany(WithShortestPaths))
        {
            var papers = SimulatedPapers
                .List(moment.Run.Province, citations, moment.Run.Case)
                .Where(printed => printed.Paper.Step == moment.Node);
            foreach (var (_, paper, builder) in papers.Where(printed => !reported.Contains(printed.Paper.Definition)))
            {
                var gaps = GapsIn(paper.Definition, builder);
                if (gaps.Length > 0 && reported.Add(paper.Definition))
                    yield return new(
                        FindingKind.GapInPaper,
                        moment.Node,
                        Sentence(paper.Definition, gaps),
                        moment.Steps
                    );
            }
        }
    }

    /// <summary>
    /// Printing is slow, so only the shortest paths to a step are checked. They have skipped the most steps.
    /// </summary>
    private static IEnumerable<PaperMoment> WithShortestPaths(IEnumerable<PaperMoment> moments) =>
        moments.OrderBy(moment => moment.Steps.Count).Take(MaxPaths);

    private PaperField[] GapsIn(PrintedPaper paper, MergeFieldBuilder builder)
    {
        if (!prepared.TryGetValue(paper, out var template))
            prepared[paper] = template = Prepare(paper);
        if (template.Fields.Length == 0)
            return [];
        var printed = template.Engine.PrintMarked(TemplateTexts.DefaultTemplate, builder.Build()).Html ?? "";
        var missing = BlankMarks.List(printed).Where(place => place is { IsBlank: true, IsExpected: false });
        return [.. template.Fields.IntersectBy(missing.Select(place => place.Name), field => field.Path)];
    }

    private PreparedTemplate Prepare(PrintedPaper paper)
    {
        var text = paper.InlineTemplateIn(draft) ?? templates.TextOf(paper.Template);
        var fields = PaperWording
            .FieldsOf(draft, paper)
            .Where(field => ComesFromWorkflow(field) && text.Contains(field.Mark, StringComparison.Ordinal));
        var body = SharedPart().Replace(text, "");
        return new(new(templates.Texts.With(TemplateTexts.DefaultTemplate, body)), [.. fields]);
    }

    /// <summary>A gap in a member's record is no fault of the workflow.</summary>
    private bool ComesFromWorkflow(PaperField field)
    {
        var source = field.Path.Split('.')[0];
        return source is "step" or "terms" || draft.Nodes.ContainsKey(source);
    }

    private static Text Sentence(PrintedPaper paper, PaperField[] gaps)
    {
        return new(
            $"Văn bản “{paper.Name.Vi}” có thể bị bỏ trống chỗ {Names(Language.Vietnamese)}.",
            $"The paper “{paper.Name.En}” may be printed with a blank for {Names(Language.English)}."
        );

        string Names(Language language) =>
            string.Join(", ", gaps.Take(MaxNamedFields).Select(field => $"“{field.Label.In(language)}”").Distinct());
    }

    /// <summary>The letterhead and the signature are the same on all papers, and slow to compile.</summary>
    [GeneratedRegex(@"\{\{>[^{}]*\}\}")]
    private static partial Regex SharedPart();
}
