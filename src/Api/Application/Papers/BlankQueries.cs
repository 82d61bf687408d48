using Procedures.Api.Application.Printing;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Papers;

/// <summary>A blank that a paper was made with, although nobody chose to leave it.</summary>
/// <param name="Paper">the paper's id in its case</param>
/// <param name="Label">the words around the blank</param>
public sealed record PaperGapView(string Paper, string Id, string Label);

/// <summary>
/// Finds the unfilled blanks of existing papers. Pages ask for every blank before a step is sent, but the API reports
/// them afterwards.
/// </summary>
public sealed class BlankQueries(CaseStore cases, PaperPrinter printer, ViewContexts views)
{
    /// <summary>Returns the gaps in the papers that a task has made. Of a list, only the row of its own case is read.</summary>
    public async Task<IReadOnlyList<PaperGapView>> GapsAsync(Viewer viewer, WorkItemKey key)
    {
        if (await cases.FindAsync(viewer.ForReads(), key.Case) is not { } found)
            return [];
        var completion = found.Entries.LastOrDefault(entry =>
            entry.Events.OfType<WorkItemCompleted>().Any(done => done.WorkItem == key.Item)
        );
        var papers = CasePapers.Of(found.Entries, found.Definition, views.Context(viewer, Language.Vietnamese));

        var gaps = new List<PaperGapView>();
        foreach (var paper in papers.Where(paper => paper.Entry == completion?.Number))
        {
            var content = await printer.PrintAsync(paper, found, viewer, rows: [ListedCase.Of(found, paper)]);
            var open = content.Blanks.Where(blank => blank.IsOpen);
            gaps.AddRange(open.Select(blank => new PaperGapView(paper.Id, blank.Id, blank.Label)));
        }
        return gaps;
    }
}
