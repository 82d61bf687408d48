namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>The addresses of units' pages.</summary>
public static class UnitAddresses
{
    /// <summary>The page of the highest unit in which the viewer holds a post.</summary>
    public static string OwnUnitPage(this Viewer viewer) =>
        viewer.Posts.MinBy(post => (post.Path.Length, post.Organisation)) is { } highest
            ? $"/organisations/{highest.Organisation}"
            : "/";
}
