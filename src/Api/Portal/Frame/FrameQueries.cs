using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Portal.Frame;

/// <summary>What the frame of every page shows: the viewer's organisation, name, posts and menu.</summary>
public sealed record FrameView(string Organisation, string Name, IReadOnlyList<string> Posts, ViewerMenu Menu)
{
    /// <summary>The first post, without its organisation.</summary>
    public string? Role { get; init; }

    /// <summary>A viewer without a password gets a warning before signing out.</summary>
    public bool HasNoPassword { get; init; }
}

internal sealed class FrameQueries(ViewContexts views)
{
    public FrameView Build(Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        var office = context.Organisations.OfficeAt(context.Today);
        var highest = viewer
            .Posts.OrderBy(post => post.Path.Length)
            .Select(post =>
                context.Organisations.IsProvinceOutsideSystem(post.Organisation, context.Today)
                    ? office
                    : post.Organisation
            )
            .Select(organisation => context.Organisation(organisation).Name)
            .FirstOrDefault();
        var posts = viewer
            .Posts.Select(post =>
                $"{context.Role(post.Role, post.Organisation)}, {context.OrganisationWithParents(post.Organisation)}"
            )
            .Distinct()
            .ToArray();
        return new FrameView(
            highest ?? context.Organisations.LabelOf(office).In(language),
            viewer.Name,
            posts,
            ViewerMenu.Build(context)
        )
        {
            Role = viewer.Posts.Select(post => context.Role(post.Role, post.Organisation)).FirstOrDefault(),
            HasNoPassword = viewer.HasNoPassword,
        };
    }
}
