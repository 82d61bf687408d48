using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>The result of the step that somebody has just sent.</summary>
/// <param name="Explanation">the result with its calculation, if it was computed</param>
/// <param name="Opened">other cases that the step has opened, as far as the viewer may see them</param>
/// <param name="HasLaunched">sub-cases are being opened; the campaign's board lists them</param>
public sealed record Receipt(
    string Step,
    string? Outcome,
    string? Explanation,
    IReadOnlyList<CaseRowView> Opened,
    bool HasLaunched,
    string StepId
);

[Singleton]
public sealed class ReceiptQueries(CaseStore cases, CaseQueries caseQueries, ViewContexts views)
{
    private static readonly TimeSpan MaxCommitTime = TimeSpan.FromSeconds(10);

    /// <summary>Returns the receipt of the last step that the viewer completed in a case; null if there is none.</summary>
    public async Task<Receipt?> LastAsync(Viewer viewer, CaseId id, Language language)
    {
        var found = await cases.FindAsync(viewer.ForReads(), id);
        var entry = found?.Entries.LastOrDefault(entry => entry.Person == viewer.Person);
        if (
            entry?.Events.OfType<WorkItemCompleted>().FirstOrDefault() is not { } done
            || found!.Definition.Nodes.GetValueOrDefault(done.Step) is not HumanStep step
        )
            return null;
        return new Receipt(
            step.Label.In(language),
            step.Outcome(done.Outcome)?.Label.In(language),
            done.Explanation?.In(language),
            await OpenedByAsync(entry, views.Context(viewer, language)),
            entry.Events.OfType<CampaignLaunched>().Any(),
            step.Id
        );
    }

    /// <summary>
    /// Finds the cases that an entry opened. The entry does not store their ids, so they are matched by subject and by the time of its
    /// commit.
    /// </summary>
    private async Task<IReadOnlyList<CaseRowView>> OpenedByAsync(CaseEntry entry, ViewContext context)
    {
        var filters = entry
            .Events.OfType<OtherOpened>()
            .Select(other => new CaseFilter(other.Procedure, other.Organisation, Subject: other.Subject.Person));
        var opened = new List<CaseRowView>();
        foreach (var filter in filters.Distinct())
        {
            var page = await cases.ListAsync(context.Viewer.ForReads(), filter);
            opened.AddRange(
                page.Items.Where(row => row.OpenedAt >= entry.At && row.OpenedAt < entry.At + MaxCommitTime)
                    .Select(row => caseQueries.Row(row, context))
            );
        }
        return opened;
    }
}
