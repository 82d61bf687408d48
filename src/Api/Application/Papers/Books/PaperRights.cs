using System.Collections.Immutable;
using Procedures.Api.Application.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Papers.Books;

/// <summary>Who reads and keeps the registers of papers: clerk, officers and secretary of the issuer. Who enters the work of a cell on its behalf keeps its books, too.</summary>
public static class PaperRights
{
    /// <summary>Whether he keeps any: then the page stands in his menu.</summary>
    public static bool KeepsPapers(this Viewer viewer) => viewer.Posts.Any(Keeps);

    public static bool KeepsPapersOf(this Viewer viewer, OrganisationId issuer, OrganisationDirectory directory)
    {
        if (directory.Find(issuer) is null)
            return false;
        var posts = viewer.Posts.Where(Keeps).ToArray();
        if (posts.Any(post => post.Organisation == issuer))
            return true;
        return OrganisationTypes.IsCell(directory.TypeAt(issuer, viewer.Today))
            && directory.Place("grassroots", issuer, viewer.Today) is { } above
            && posts.Any(post => post.Organisation == above && OnBehalf(post));
    }

    /// <summary>Where he holds such a post, the highest first.</summary>
    public static ImmutableArray<OrganisationId> OwnIssuers(this Viewer viewer) =>
        [.. viewer.Posts.Where(Keeps).OrderBy(post => post.Path.Length).Select(post => post.Organisation).Distinct()];

    /// <summary>The cells whose books he keeps on their behalf.</summary>
    public static ImmutableArray<OrganisationId> CellsOf(this Viewer viewer, OrganisationDirectory directory) =>
        [
            .. viewer
                .Posts.Where(OnBehalf)
                .Select(post => post.Organisation)
                .Distinct()
                .Where(place => OrganisationTypes.IsGrassroots(directory.TypeAt(place, viewer.Today)))
                .SelectMany(place => Below(place, directory, viewer.Today)),
        ];

    private static IEnumerable<OrganisationId> Below(
        OrganisationId place,
        OrganisationDirectory directory,
        DateOnly today
    ) =>
        directory
            .ChildrenAt(place, today)
            .SelectMany(child =>
                OrganisationTypes.IsCell(directory.TypeAt(child, today)) ? [child] : Below(child, directory, today)
            );

    private static bool Keeps(ViewerPost post) => post.Role == Roles.Clerk || post.May.Contains(PostRight.Lead);

    private static bool OnBehalf(ViewerPost post) =>
        post.Role == Roles.Clerk || post.May.Contains(PostRight.KeepMembers);
}
