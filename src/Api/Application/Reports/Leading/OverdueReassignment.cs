using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Leading;

/// <param name="IsCut">the assignee has more overdue tasks than can be reassigned at once</param>
public sealed record LateHandOverView(
    string Holder,
    IReadOnlyList<LateRowView> Items,
    IReadOnlyList<ReceiverView> Receivers,
    bool IsCut
);

/// <summary>Lets a leader reassign one person's overdue tasks.</summary>
[Singleton]
public sealed class OverdueReassignment(
    OverdueQueries overdue,
    HandOver handOver,
    CaseRunner runner,
    ViewContexts views
)
{
    private static readonly Refusal NothingToHandOver = new(
        "nothing-to-hand-over",
        "Người này không còn giữ việc quá hạn.",
        "This person no longer has any overdue tasks."
    );

    /// <summary>Null if the viewer can reassign none of this person's tasks.</summary>
    public async Task<LateHandOverView?> PreviewAsync(Viewer viewer, OverdueFilter filter, Language language)
    {
        var context = views.Context(viewer, language);
        var work = await overdue.ReadAsync(filter.Unit);
        if (AssignedTasksOf(work, filter, context) is not { } assigned)
            return null;
        var receivers = await handOver.ReceiversAsync(viewer, [.. Colleagues(assigned, context)], language);
        return new(
            assigned.Assignee.Name,
            [
                .. assigned
                    .Items.Take(FollowUpQueries.MaxTasks)
                    .Select(item => OverdueQueries.ToRowView(item, work, context)),
            ],
            [.. receivers.OrderBy(receiver => (receiver.AwayUntil is not null, receiver.Items, receiver.Id))],
            IsCut: assigned.Items.Count > FollowUpQueries.MaxTasks
        );
    }

    public async Task<Refusal?> ReassignAsync(Viewer viewer, OverdueFilter filter, PersonId? receiver, string? reason)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        if (AssignedTasksOf(await overdue.ReadAsync(filter.Unit, context.Today), filter, context) is not { } assigned)
            return NothingToHandOver;
        if (receiver is not { } to || !Colleagues(assigned, context).Contains(to))
            return Refusal.ForField("to", "required", new("Đề nghị chọn người nhận.", "Choose a recipient."));

        var workItems = assigned
            .Items.Take(FollowUpQueries.MaxTasks)
            .SelectMany(item => item.Assignees, (item, assignee) => (item.Case, assignee.WorkItem));
        var commands =
            from work in workItems.Distinct()
            let leader = Actors.FromViewer(viewer, work.Case.Organisation, context)
            select (
                work.Case.Id,
                (Command)new Reassign(work.WorkItem, to, reason ?? "") { By = leader, AsLeader = true }
            );
        return await runner.RunUnlessAnyRefusedAsync(_ => Task.FromResult(new ManyCommands([.. commands], [])));
    }

    private static AssigneeTasks? AssignedTasksOf(OverdueTasks work, OverdueFilter filter, ViewContext context) =>
        filter.Holder is null
            ? null
            : AssigneeTasks.Group(context.FilterActionable(work.List(filter), filter)).SingleOrDefault();

    /// <summary>
    /// Returns the people with a post in the assignee's organisation or its parent, if the viewer leads that
    /// organisation.
    /// </summary>
    private static IEnumerable<PersonId> Colleagues(AssigneeTasks assigned, ViewContext context)
    {
        var tree = context.Organisations;
        var place = assigned.Assignee.Organisation;
        return tree.AncestorsAt(place, context.Today)
            .Take(1)
            .Prepend(place)
            .Where(context.Leads)
            .SelectMany(tree.AllPostsAt)
            .Where(post => post.Covers(context.Today))
            .Select(post => post.Person)
            .Except([assigned.Person, context.Viewer.Person]);
    }
}
