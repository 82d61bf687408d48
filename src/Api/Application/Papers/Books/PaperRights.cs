using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Papers.Books;

/// <summary>
/// Decides who reads and manages the registers of papers: the issuer's clerk, officers and secretary. Whoever enters a
/// cell's work on its behalf also manages its books.
/// </summary>
public static class PaperRights
{
    /// <summary>Whether the viewer manages any register. If so, the page is in the menu.</summary>
    public static bool ManagesPapers(this Viewer viewer) => viewer.Posts.Any(CanManagePapers);

    public static bool ManagesPapersOf(this Viewer viewer, OrganisationId issuer, OrganisationDirectory directory)
    {
        if (directory.Find(issuer) is null)
            return false;
        var posts = viewer.Posts.Where(CanManagePapers).ToArray();
        if (posts.Any(post => post.Organisation == issuer))
            return true;
        return OrganisationTypes.IsCell(directory.TypeAt(issuer, viewer.Today))
            && directory.Place("grassroots", issuer, viewer.Today) is { } above
            && posts.Any(post => post.Organisation == above && MayActForCells(post));
    }

    /// <summary>The organisations where the viewer holds a post that manages papers, the highest first.</summary>
    public static ImmutableArray<OrganisationId> OwnIssuers(this Viewer viewer) =>
        [
            .. viewer
                .Posts.Where(CanManagePapers)
                .OrderBy(post => post.Path.Length)
                .Select(post => post.Organisation)
                .Distinct(),
        ];

    /// <summary>The cells whose books the viewer manages on their behalf.</summary>
    public static ImmutableArray<OrganisationId> CellsOf(this Viewer viewer, OrganisationDirectory directory) =>
        [
            .. viewer
                .Posts.Where(MayActForCells)
                .Select(post => post.Organisation)
                .Distinct()
                .Where(place => OrganisationTypes.IsGrassroots(directory.TypeAt(place, viewer.Today)))
                .SelectMany(place => CellsBelow(place, directory, viewer.Today)),
        ];

    private static IEnumerable<OrganisationId> CellsBelow(
        OrganisationId place,
        OrganisationDirectory directory,
        DateOnly today
    ) =>
        directory
            .ChildrenAt(place, today)
            .SelectMany(child =>
                OrganisationTypes.IsCell(directory.TypeAt(child, today)) ? [child] : CellsBelow(child, directory, today)
            );

    private static bool CanManagePapers(ViewerPost post) =>
        post.Role == Roles.Clerk || post.May.Contains(PostRight.Lead);

    private static bool MayActForCells(ViewerPost post) =>
        post.Role == Roles.Clerk || post.May.Contains(PostRight.KeepMembers);
}
