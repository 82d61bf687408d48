using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>A recipient of a follow-up, with the tasks that it covers.</summary>
/// <param name="IsHead">the recipient heads a unit, so the tasks may be assigned to others</param>
public sealed record FollowUpReceiver(LateHolderView Holder, IReadOnlyList<LateRowView> Items, bool IsHead);

/// <param name="IsCut">there are more overdue tasks than one follow-up can cover</param>
public sealed record FollowUpPreview(IReadOnlyList<FollowUpReceiver> Receivers, bool IsCut)
{
    /// <summary>None of the tasks is overdue yet.</summary>
    public bool IsAhead => Receivers.Count > 0 && Receivers.All(receiver => receiver.Holder.Days == 0);
}

/// <summary>A follow-up as its recipient sees it, with the work that is still open and still theirs or their unit's.</summary>
/// <param name="OthersHoldSome">some tasks are assigned to people whom the recipient leads</param>
public sealed record ReceivedFollowUp(FollowUp Urging, IReadOnlyList<LateRowView> Items, bool OthersHoldSome);

[Singleton]
public sealed class FollowUpQueries(
    OverdueQueries overdue,
    OverdueTaskStore overdueStore,
    FollowUpStore followUps,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    /// <summary>Limits the tasks in one transaction, because other writers must wait for it.</summary>
    public const int MaxTasks = 200;

    public async Task<FollowUpPreview> PreviewAsync(Viewer viewer, OverdueFilter filter, Language language)
    {
        var context = views.Context(viewer, language);
        var work = await overdue.ReadForFollowUpAsync(filter, context);
        var all = Candidates(work, filter, context);
        var followedUpToday = await followUps.FollowedUpOnAsync(context.Today, all.Select(assigned => assigned.Person));
        AssigneeTasks[] notFollowedUp = [.. all.Where(assigned => !followedUpToday.Contains(assigned.Person))];
        AssigneeTasks[] withinLimit = [.. TakeWithinLimit(notFollowedUp)];
        AssigneeTasks[] shown = [.. withinLimit, .. TakeWithinLimit(all.Except(notFollowedUp))];

        var assignees = await overdue.AssigneesAsync(shown, filter, work, context);
        var receivers = assignees.Zip(shown, (assignee, assigned) =>
            new FollowUpReceiver(
                assignee,
                [.. assigned.Items.Select(item => OverdueQueries.ToRowView(item, work, context))],
                assigned.IsHead
            )
        );
        return new([.. receivers], IsCut: notFollowedUp.Sum(assigned => assigned.Items.Count) > MaxTasks);
    }

    /// <summary>The latest first. Work that was followed up twice is listed under the later follow-up.</summary>
    public async Task<IReadOnlyList<ReceivedFollowUp>> ReceivedAsync(Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        var received = new List<ReceivedFollowUp>();
        var seen = new HashSet<(CaseId, int)>();
        foreach (var followUp in await followUps.OpenAsync(viewer.Person))
        {
            if (followUp.Figures.Count > 0)
            {
                var shownDays = Thresholds.Read(referenceData.Current, context.Today).FollowUpDays;
                var isRecent = (followUp.PromisedDay ?? followUp.Day) >= context.Today.AddDays(-shownDays);
                if (isRecent && context.IsResponsibleFor(followUp.Figures[0]))
                    received.Add(new(followUp, [], OthersHoldSome: false));
                continue;
            }
            var tasks = await overdueStore.FollowedUpAsync(followUp, context.Today);
            OverdueItem[] items =
            [
                .. tasks.Where(item => context.IsResponsibleFor(item) && seen.Add((item.Case.Id, item.Deadline))),
            ];
            var work = new OverdueTasks(items, referenceData.Current, context.Today);
            var othersHoldSome = items.Any(item => item.Assignees.Any(assignee => context.MayActOn(item, assignee)));
            if (items.Length > 0)
                received.Add(
                    new(
                        followUp,
                        [.. items.Select(item => OverdueQueries.ToRowView(item, work, context))],
                        othersHoldSome
                    )
                );
        }
        return received;
    }

    /// <summary>Returns the possible recipients. Leaves out anyone who has left the post, even if they still have its tasks.</summary>
    internal static AssigneeTasks[] Candidates(OverdueTasks work, OverdueFilter filter, ViewContext context)
    {
        var assignees = AssigneeTasks
            .Group(context.FilterActionable(work.List(filter), filter))
            .Where(assigned => !HasLeft(assigned.Assignee));
        return filter.GoesToHeads ? new UnitHeads(filter.Unit, context).GroupByHead(assignees) : [.. assignees];

        bool HasLeft(OverdueAssignee assignee) =>
            context
                .Organisations.LostPostsOf(assignee.Person, context.Today)
                .Contains((assignee.Role, assignee.Organisation));
    }

    /// <summary>
    /// Takes assignees while all their tasks fit in one transaction. If one alone has too many, takes the oldest tasks.
    /// </summary>
    internal static IEnumerable<AssigneeTasks> TakeWithinLimit(IEnumerable<AssigneeTasks> assignees)
    {
        var room = MaxTasks;
        foreach (var assigned in assignees)
        {
            room -= Math.Min(assigned.Items.Count, MaxTasks);
            if (room < 0)
                yield break;
            yield return assigned with
            {
                Items = [.. assigned.Items.Take(MaxTasks)],
            };
        }
    }
}
