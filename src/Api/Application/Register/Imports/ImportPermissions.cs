using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Application.Register.Imports;

/// <summary>Decides who may import lists, and for which organisations. They are the same people who may edit the register by hand.</summary>
internal static class ImportPermissions
{
    /// <summary>Returns the organisation within which the viewer may import; null if the viewer may not import.</summary>
    public static OrganisationId? ReachOf(Viewer viewer, ListKind kind, OrganisationDirectory directory)
    {
        if (viewer.May(PostRight.KeepRegister))
            return directory.Root;
        // Organisation officers import members. Until the province has one, the administrator may do it.
        if (
            viewer.Administrator
            && (
                kind == ListKind.Organisations
                || !directory
                    .AllPostsAt(directory.Root)
                    .Any(post => post.Covers(viewer.Today) && directory.Roles.May(post.Role, PostRight.KeepRegister))
            )
        )
            return directory.Root;
        return viewer
            .Posts.Where(post => post.May.Contains(PostRight.KeepMembers))
            .OrderBy(post => post.Path.Length)
            .Select(post => (OrganisationId?)post.Organisation)
            .FirstOrDefault();
    }

    /// <summary>Whether the viewer may see this import and act on it.</summary>
    public static bool Covers(Viewer viewer, Import import, OrganisationDirectory directory) =>
        ReachOf(viewer, import.Kind, directory) is { } reach
        && (reach == directory.Root || directory.IsWithin(import.Reach, reach, viewer.Today));
}
