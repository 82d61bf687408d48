using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>Chooses the post in which the viewer acts.</summary>
public static class Actors
{
    /// <summary>Returns the viewer as an actor, with the post that is nearest to the case's organisation.</summary>
    public static Actor FromViewer(Viewer viewer, OrganisationId organisation, ViewContext context)
    {
        var path = context.Organisations.PathAt(organisation, viewer.Today);
        var post = viewer
            .Posts.Where(held => path.StartsWith(held.Path, StringComparison.Ordinal))
            .OrderByDescending(held => held.Path.Length)
            .FirstOrDefault()
            ?? viewer.Posts.FirstOrDefault();
        return InPost(viewer, post?.Role, post?.Organisation);
    }

    /// <summary>
    /// Returns the viewer as the actor of a task. The post is the one through which the work was assigned, or else (on behalf) the
    /// viewer's own nearest post.
    /// </summary>
    public static Actor For(Viewer viewer, CaseState @case, WorkItem item, ViewContext context)
    {
        if (item.Assignees.FirstOrDefault(assignee => assignee.Person == viewer.Person) is { } assignment)
            return InPost(viewer, assignment.Role, assignment.Organisation);
        var officer = viewer.Posts.FirstOrDefault(post => post.Role == Roles.OrganisationOfficer);
        return officer is null
            ? FromViewer(viewer, @case.Organisation, context)
            : InPost(viewer, officer.Role, officer.Organisation);
    }

    public static Actor InPost(Viewer viewer, string? role, OrganisationId? organisation) =>
        new(viewer.Person, viewer.Name, role, organisation, viewer.Administrator)
        {
            IsUnconfirmed = viewer.IsUnconfirmed,
        };
}
