using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>Finds the heads who receive a follow-up on a whole unit.</summary>
internal sealed class UnitHeads(OrganisationId targetUnit, ViewContext context)
{
    private readonly OrganisationDirectory tree = context.Organisations;
    private readonly Dictionary<OrganisationId, Position?> heads = [];

    /// <summary>Leaders who follow up their own unit write to the heads of the units directly below.</summary>
    private readonly bool isOwnUnit = context.Viewer.Posts.Any(post =>
        post.Organisation == targetUnit && post.May.Contains(PostRight.Lead)
    );

    /// <summary>Groups tasks by the head above their assignee. A task without such a head stays with its assignee.</summary>
    public AssigneeTasks[] GroupByHead(IEnumerable<AssigneeTasks> assignees) =>
        [
            .. from assigned in assignees
            from item in assigned.Items
            let head = HeadFor(item, assigned.Assignee)
            group (Receiver: head ?? assigned.Assignee, IsHead: head is not null, Item: item) by (
                head ?? assigned.Assignee
            ).Person into ofRecipient
            let items = ofRecipient
                .Select(line => line.Item)
                .DistinctBy(OverdueTasks.SortKeyOf)
                .OrderBy(OverdueTasks.SortKeyOf)
                .ToList()
            let main = ofRecipient.MaxBy(line => line.IsHead)
            orderby items.Count descending
            select new AssigneeTasks(main.Receiver, items) { IsHead = main.IsHead },
        ];

    private OverdueAssignee? HeadFor(OverdueItem item, OverdueAssignee assignee)
    {
        if (UnitOf(assignee) is not { } unit || !tree.IsWithin(item.Case.Organisation, unit, context.Today))
            return null;
        if (HeadOf(unit) is not { } post || post.Person == item.Subject)
            return null;
        var head = new OverdueAssignee(post.Person, post.Name, post.Role, unit, assignee.WorkItem);
        return context.MayActOn(item, head) ? head : null;
    }

    private OrganisationId? UnitOf(OverdueAssignee assignee) =>
        tree.AncestorsAt(assignee.Organisation, context.Today)
            .Prepend(assignee.Organisation)
            .Where(unit => (isOwnUnit ? tree.ParentAt(unit, context.Today) : unit) == targetUnit)
            .Cast<OrganisationId?>()
            .FirstOrDefault();

    /// <summary>The highest leader of the unit who is not away.</summary>
    private Position? HeadOf(OrganisationId unit)
    {
        if (heads.TryGetValue(unit, out var cached))
            return cached;
        return heads[unit] = context.LeadersOf(unit).FirstOrDefault(post => !tree.IsAbsent(post.Person, context.Today));
    }
}
