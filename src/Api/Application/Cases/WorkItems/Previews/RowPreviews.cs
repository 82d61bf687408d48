using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Organisations;

namespace Procedures.Api.Application.Cases.WorkItems.Previews;

/// <summary>Prints the papers of steps that are sent together: the rows of a sheet, or the ticked lines of an agenda.</summary>
[Singleton]
public sealed class RowPreviews(StepPreviews previews, CaseStore cases, PaperPrinter printer, ViewContexts views)
{
    /// <summary>Further rows are not previewed: each costs a dry run, and a committee's list has thousands.</summary>
    public const int MaxRows = 200;

    /// <summary>Prints each list once, with all rows. A blank in a list, or in a field that all rows share, is asked for once.</summary>
    /// <param name="sharedFields">the ids of the fields at the head of the sheet</param>
    public async Task<StepPreview> PreviewSheetAsync(
        Viewer viewer,
        IEnumerable<(WorkItemKey Key, CompleteRequest Request)> rows,
        IReadOnlyCollection<string> sharedFields,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        var papers = await DryRunPapersAsync(rows, context);
        var previewed = new List<PreviewedPaper>();
        foreach (
            var list in papers
                .Where(row => row.Paper.Definition.List)
                .GroupBy(row => (row.Paper.Definition.Code, row.Paper.Issuer))
        )
        {
            var first = list.FirstOrDefault(row => !row.Step.IsSketch, list.First());
            var listedCases = list.Select(row => ListedCase.From(row.Step.Case, row.Paper));
            var listed = ListedCases.Sort(listedCases, first.Paper.Date, context);
            var paper = await previews.PrintAsync(first.Step, first.Paper, context, listed);
            // a row with errors has no computed values yet, and the user must not be asked to type them
            previewed.Add(list.Any(row => row.Step.IsSketch) ? paper with { Blanks = [] } : paper);
        }
        foreach (var row in papers.Where(row => !row.Paper.Definition.List))
            previewed.Add(await PrintAsync(row, IsShared, context));
        return new(previewed, Refusal: null);

        bool IsShared(PaperBlank blank) => TypedTexts.IsOfMeeting(blank.Id) || sharedFields.Contains(blank.Field);
    }

    /// <summary>
    /// Prints the papers of an agenda's lines. Their blanks for the time and place of the meeting are shared.
    /// </summary>
    public async Task<IReadOnlyList<PreviewedPaper>> PreviewAgendaAsync(
        Viewer viewer,
        IEnumerable<(WorkItemKey Key, CompleteRequest Request)> lines,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        var previewed = new List<PreviewedPaper>();
        foreach (var line in await DryRunPapersAsync(lines, context))
            previewed.Add(await PrintAsync(line, blank => TypedTexts.IsOfMeeting(blank.Id), context));
        return previewed;
    }

    private async Task<List<PaperOfRow>> DryRunPapersAsync(
        IEnumerable<(WorkItemKey Key, CompleteRequest Request)> rows,
        ViewContext context
    )
    {
        var previewed = rows.Take(MaxRows).ToArray();
        await cases.ReadAheadAsync(context.Viewer.ForReads(), [.. previewed.Select(row => row.Key)]);
        var papers = new List<PaperOfRow>();
        foreach (var (key, step) in await previews.DryRunRowsAsync(previewed, context))
            papers.AddRange(step.Papers.Select(paper => new PaperOfRow(key, step, paper)));
        var singleCasePapers = papers.Where(row => !row.Paper.Definition.List);
        await printer.ReadAheadAsync([.. singleCasePapers.Select(row => (row.Paper, row.Step.Case))], context.Now);
        return papers;
    }

    private async Task<PreviewedPaper> PrintAsync(PaperOfRow row, Func<PaperBlank, bool> isShared, ViewContext context)
    {
        var paper = await previews.PrintAsync(row.Step, row.Paper, context);
        var owner = $"{row.Paper.Definition.Name.Vi}, {context.Names().OfSubject(row.Step.Case.State.Subject)}";
        return paper with
        {
            // the page has no box for the passages of another case
            Stretches = [new(paper.Printed.Html, Passage: null)],
            Blanks =
            [
                .. paper.Blanks.Select(blank => isShared(blank) ? blank : RowTexts.ForRow(blank, row.Key, owner)),
            ],
        };
    }

    private sealed record PaperOfRow(WorkItemKey Key, PreviewedStep Step, CasePaper Paper);
}
