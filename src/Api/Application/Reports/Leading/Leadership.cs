using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>What and whom a viewer leads.</summary>
internal static class Leadership
{
    /// <summary>The highest organisation that the viewer leads, other than a cell.</summary>
    public static OrganisationId? CommitteeOf(Viewer viewer, OrganisationDirectory tree) =>
        LeadingPosts(viewer)
            .Where(post =>
                tree.Find(post.Organisation) is not null
                && !OrganisationTypes.IsCell(tree.TypeAt(post.Organisation, viewer.Today))
            )
            .MinBy(post => (post.Path.Length, post.Organisation))
            ?.Organisation;

    public static bool Leads(this ViewContext context, OrganisationId unit) =>
        LeadingPosts(context.Viewer)
            .Any(post => context.Organisations.IsWithin(unit, post.Organisation, context.Today));

    /// <summary>The leading posts of a unit that are held today, the highest first.</summary>
    public static IEnumerable<Position> LeadersOf(this ViewContext context, OrganisationId unit)
    {
        var tree = context.Organisations;
        return tree.AllPostsAt(unit)
            .Where(post => post.Covers(context.Today) && tree.Roles.May(post.Role, PostRight.Lead))
            .OrderBy(post => tree.Roles.Find(post.Role)!.Order);
    }

    /// <summary>
    /// A leader may act on other people's tasks in the units that they lead, but never in a case about themselves.
    /// </summary>
    public static bool MayActOn(this ViewContext context, OverdueItem item, OverdueAssignee assignee) =>
        assignee.Person != context.Viewer.Person
        && item.Subject != context.Viewer.Person
        && context.Leads(assignee.Organisation);

    /// <summary>The viewer is assigned the task, or leads its unit and is not its subject.</summary>
    public static bool IsResponsibleFor(this ViewContext context, OverdueItem item) =>
        item.IsAssignedTo(context.Viewer.Person)
        || item.Subject != context.Viewer.Person && context.Leads(item.Case.Organisation);

    public static bool IsResponsibleFor(this ViewContext context, FollowedUpFigure figure) =>
        context.Organisations.Find(new(figure.Unit)) is not null && context.Leads(new(figure.Unit));

    /// <summary>The items with only those assignees on whom the viewer may act. Items without any are left out.</summary>
    public static IEnumerable<OverdueItem> FilterActionable(
        this ViewContext context,
        IEnumerable<OverdueItem> items,
        OverdueFilter filter
    ) =>
        from item in items
        let assignees = item.Assignees.RemoveAll(assignee =>
            assignee.Person != (filter.Holder ?? assignee.Person) || !context.MayActOn(item, assignee)
        )
        where !assignees.IsEmpty
        select item with
        {
            Assignees = assignees,
        };

    private static IEnumerable<ViewerPost> LeadingPosts(Viewer viewer) =>
        viewer.Posts.Where(post => post.May.Contains(PostRight.Lead));
}
