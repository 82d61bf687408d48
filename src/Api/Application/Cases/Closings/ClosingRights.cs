using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Cases.Closings;

/// <summary>Decides who may close cases in bulk, and where. The engine checks each case again.</summary>
public static class ClosingRights
{
    /// <summary>Officers close their units' cases. Administrators close only cases of retired procedures.</summary>
    public static bool MayCloseInBulk(this Viewer viewer) => viewer.Administrator || viewer.Posts.Any(IsOfficerPost);

    public static bool ClosesOnlyRetired(this Viewer viewer) => !viewer.Posts.Any(IsOfficerPost);

    /// <summary>The viewer with only the posts that permit closing cases.</summary>
    internal static Viewer AsCloser(this Viewer viewer) =>
        viewer with
        {
            Posts = viewer.Posts.RemoveAll(post => !IsOfficerPost(post) && post.Role != Roles.Administrator),
            HidesRestricted = true,
        };

    /// <summary>The organisation of the highest post through which the viewer closes cases.</summary>
    internal static OrganisationId ClosingOrganisation(this Viewer viewer) =>
        viewer.AsCloser().Posts.MinBy(post => post.Path.Length)!.Organisation;

    private static bool IsOfficerPost(ViewerPost post) =>
        post.May.Contains(PostRight.KeepMembers) || post.May.Contains(PostRight.KeepRegister);
}
