using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Application.Imports;

/// <summary>Who may bring lists into the register, and how far they reach: the same people who may change it by hand.</summary>
internal static class ImportRights
{
    /// <summary>The organisation below which somebody may import; null: he may not.</summary>
    public static OrganisationId? ReachOf(Viewer viewer, ListKind kind, OrganisationDirectory directory)
    {
        if (viewer.May(PostRight.KeepRegister))
            return directory.Root;
        // members belong to the organisation officers; until there is one, whoever sets the system up brings them in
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

    /// <summary>Whether an import is his to look at and to act on.</summary>
    public static bool Covers(Viewer viewer, Import import, OrganisationDirectory directory) =>
        ReachOf(viewer, import.Kind, directory) is { } reach
        && (reach == directory.Root || directory.IsWithin(import.Reach, reach, viewer.Today));
}
