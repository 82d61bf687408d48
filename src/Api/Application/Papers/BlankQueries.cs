using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Papers;

/// <summary>A blank that is still empty in a finished paper, although nobody chose to leave it empty.</summary>
/// <param name="Paper">the paper's id in its case</param>
/// <param name="Label">the words around the blank</param>
public sealed record PaperGapView(string Paper, string Id, string Label);

/// <summary>A reworded passage that lacks values of its case, and so may contradict it.</summary>
/// <param name="Paper">the paper's id in its case</param>
/// <param name="Id">the passage's id</param>
/// <param name="Values">the values that the default text has and the office's text lacks</param>
public sealed record OmissionView(string Paper, string Id, IReadOnlyList<string> Values);

/// <summary>What the review page would have pointed out in the papers of a step.</summary>
public sealed record PaperReview(IReadOnlyList<PaperGapView> Gaps, IReadOnlyList<OmissionView> Omissions)
{
    public static readonly PaperReview Empty = new([], []);
}

/// <summary>
/// Finds the unfilled blanks and the omitted values of existing papers. Pages show them before a step is sent, but the API
/// reports them afterwards.
/// </summary>
[Singleton]
public sealed class BlankQueries(CaseStore cases, PaperPrinter printer, ViewContexts views)
{
    /// <summary>
    /// Reviews the papers that a task has made. In a paper that lists many cases, only the row of the task's case is
    /// read.
    /// </summary>
    public async Task<PaperReview> ReviewAsync(Viewer viewer, WorkItemKey key)
    {
        if (await cases.FindAsync(viewer.ForReads(), key.Case) is not { } found)
            return PaperReview.Empty;
        var completion = found.Entries.LastOrDefault(entry =>
            entry.Events.OfType<WorkItemCompleted>().Any(done => done.WorkItem == key.Item)
        );
        var papers = CasePapers.List(found.Entries, found.Definition, views.Context(viewer, Language.Vietnamese));

        var gaps = new List<PaperGapView>();
        var omissions = new List<OmissionView>();
        foreach (var paper in papers.Where(paper => paper.Entry == completion?.Number))
        {
            var content = await printer.PrintAsync(paper, found, viewer, rows: [ListedCase.From(found, paper)]);
            var open = content.Blanks.Where(blank => blank.IsOpen);
            gaps.AddRange(open.Select(blank => new PaperGapView(paper.Id, blank.Id, blank.Label)));
            omissions.AddRange(
                from passage in content.Segments.Select(segment => segment.Passage).OfType<FreePassage>()
                where passage.Omitted.Count > 0
                select new OmissionView(paper.Id, passage.Id, passage.Omitted)
            );
        }
        return new(gaps, omissions);
    }
}
