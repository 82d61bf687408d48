using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>The follow-up link and earlier follow-ups that a leader sees beside somebody's task.</summary>
/// <param name="Tasks">the work items to which the deadline applies</param>
/// <param name="Address">the follow-up form; null if all assignees have had a follow-up today</param>
/// <param name="Earlier">the latest follow-ups and answers, in sentences</param>
public sealed record FollowUpOffer(
    string Case,
    int Deadline,
    IReadOnlyList<string> Tasks,
    string? Address,
    IReadOnlyList<string> Earlier
);

/// <summary>Finds the tasks that a viewer may follow up in the cases on a page, overdue or not.</summary>
[Singleton]
public sealed class FollowUpOffers(OverdueTaskStore deadlines, FollowUpStore followUps, ViewContexts views)
{
    /// <returns>one offer for each deadline, the earliest first</returns>
    public async Task<IReadOnlyList<FollowUpOffer>> ListAsync(
        Viewer viewer,
        IEnumerable<string> cases,
        Language language
    )
    {
        if (!viewer.May(PostRight.Lead))
            return [];
        var context = views.Context(viewer, language);
        var running = await deadlines.ListForCasesAsync(cases.Select(id => new CaseId(Guid.Parse(id))), context.Today);
        var visible = running.Where(item => viewer.Sees(item.UnitPath));
        OverdueItem[] items = [.. context.FilterActionable(visible, new(context.Organisations.Root))];
        if (items.Length == 0)
            return [];
        var history = await followUps.ListAsync(items);
        var followedUpToday = await followUps.FollowedUpOnAsync(
            context.Today,
            items.SelectMany(item => item.Assignees).Select(assignee => assignee.Person)
        );
        return [.. items.Select(OfferOf)];

        FollowUpOffer OfferOf(OverdueItem item)
        {
            var filter = new OverdueFilter(item.Case.Organisation)
            {
                Case = item.Case.Id,
                Step = OverdueFilter.StepOf(item),
            };
            return new(
                item.Case.Id.ToString(),
                item.Deadline,
                [.. item.Assignees.Select(assignee => new WorkItemKey(item.Case.Id, assignee.WorkItem).ToString())],
                item.Assignees.All(assignee => followedUpToday.Contains(assignee.Person))
                    ? null
                    : filter.FollowUpAddress,
                [.. FollowUpWords.DescribeLatest(history[(item.Case.Id, item.Deadline)], item, context)]
            );
        }
    }
}
