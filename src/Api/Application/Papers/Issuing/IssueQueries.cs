using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Cases.WorkItems.Previews;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Issuing;

/// <summary>Reads a clerk's papers before and after they are issued together.</summary>
[Singleton]
public sealed class IssueQueries(
    WaitingDocuments waitingDocuments,
    ApprovalQueries approvals,
    CaseStore cases,
    StepPreviews previews,
    BlankQueries blanks,
    PaperPdfs pdfs,
    ViewContexts views
)
{
    private const string FileTitle = "Văn bản đã ban hành";

    /// <param name="caseIds">ids of cases, in the order wanted; if empty, all papers that are assigned to the
    /// viewer</param>
    public async Task<WaitingPapersView> WaitingAsync(Viewer viewer, IReadOnlyList<Guid> caseIds, Language language)
    {
        var assigned = await waitingDocuments.AssignedToAsync(viewer);
        var wanted = caseIds.Count == 0 ? assigned : [.. caseIds.SelectMany(DocumentsOfCase).Distinct()];
        var lines = new List<WaitingPaperView>();
        foreach (var document in wanted.Take(PickedItems.MaxCount))
            lines.Add(await LineAsync(viewer, document, language));
        return new(lines, wanted.Count - lines.Count);

        IEnumerable<WaitingDocument> DocumentsOfCase(Guid id) =>
            assigned.Where(document => document.Keys.Any(key => key.Case.Value == id));
    }

    /// <summary>The papers that these tasks have issued, as far as the viewer may see them.</summary>
    public async Task<NumberedPapersView> IssuedAsync(
        Viewer viewer,
        IReadOnlyList<WorkItemKey> items,
        Language language,
        bool withGaps = false
    )
    {
        var context = views.Context(viewer, language);
        var issued = new List<NumberedPaperView>();
        foreach (var key in items.Distinct())
        {
            if (await cases.FindAsync(viewer.ForReads(), key.Case) is not { } found)
                continue;
            var completion = found.Entries.LastOrDefault(entry =>
                entry.Events.OfType<WorkItemCompleted>().Any(done => done.WorkItem == key.Item)
            );
            var review = withGaps ? await blanks.ReviewAsync(viewer, key) : PaperReview.Empty;
            issued.AddRange(
                from paper in CasePapers.List(found.Entries, found.Definition, context)
                where paper.Entry == completion?.Number && paper.Number is not null
                select new NumberedPaperView(
                    key.Case.ToString(),
                    context.Names().OfSubject(found.State.Subject),
                    CaseViews.Paper(paper, context)
                )
                {
                    Gaps = [.. review.Gaps.Where(gap => gap.Paper == paper.Id)],
                    Omissions = [.. review.Omissions.Where(omission => omission.Paper == paper.Id)],
                }
            );
        }
        return new(issued, $"/api/papers/issued/pdf?items={PickedItems.Write(items)}");
    }

    /// <summary>Returns the issued papers as one PDF file; null if there are none.</summary>
    public async Task<PaperPdf?> PdfAsync(Viewer viewer, IReadOnlyList<WorkItemKey> items)
    {
        var issued = (await IssuedAsync(viewer, items, Language.Vietnamese)).Items;
        var papers = issued.Select(line => (new CaseId(Guid.Parse(line.Case)), line.Paper.Id));
        return await pdfs.CombineAsync(viewer, papers, FileTitle) is { } file ? new(FileTitle, file) : null;
    }

    private async Task<WaitingPaperView> LineAsync(Viewer viewer, WaitingDocument document, Language language)
    {
        var (ready, refusal) = await waitingDocuments.DryRunAsync(viewer, document.Keys[0]);
        var preview = ready is null ? StepPreview.Empty : await previews.PreviewAsync(viewer, ready, language);
        return new(document.Keys[0].ToString(), document.Work[0].Number, document.Name.In(language), document.Subject)
        {
            Obstacle = refusal is null ? null : PaperObstacles.ReasonOf(refusal).In(language),
            Approval = ready is null ? null : await approvals.FindAsync(viewer, ready, document.Keys, language),
            Sheet = document.Sheet?.ToString(),
            Warning = WarningOf(preview, language),
            Blanks = [.. preview.Blanks.Where(blank => blank.IsOpen).Select(blank => blank.Label)],
        };
    }

    private static string? WarningOf(StepPreview preview, Language language)
    {
        if (preview.MissingSigns is not [var (sign, around), ..])
            return null;
        var warning = new Text(
            $"Có ký tự không in được, như {sign} trong “{around}”.",
            $"The paper contains characters that cannot be printed, such as {sign} in “{around}”."
        );
        return warning.In(language);
    }
}
