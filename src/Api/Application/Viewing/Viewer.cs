using System.Collections.Immutable;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Secrecy;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Application.Viewing;

/// <summary>A post that a viewer holds on the case clock's day. <c>Path</c> is what the ways of the organisation and of all below start with: "/1/12/345/", "/" for the province.</summary>
public sealed record ViewerPost(string Role, OrganisationId Organisation, string Path)
{
    /// <summary>What comes with it.</summary>
    public ImmutableArray<PostRight> May { get; init; } = [];
}

/// <summary>Somebody who looks or acts: a person with the posts of the day. Rights follow posts and the tree: your organisation and below.</summary>
public sealed record Viewer(
    string Account,
    PersonId Person,
    string UserName,
    string Name,
    ImmutableArray<ViewerPost> Posts,
    bool Administrator,
    DateOnly Today
)
{
    /// <summary>Came in with a one-time password: all he can do is choose his own.</summary>
    public bool OneTime { get; init; }

    /// <summary>His post requires a second factor that he does not have: all he can do is set it up.</summary>
    public bool LacksSecondFactor { get; init; }

    /// <summary>The session in which he asks. Null in background work, and with a token of a release that kept no sessions.</summary>
    public Session? Session { get; init; }

    /// <summary>Posts that he held and holds no more.</summary>
    public ImmutableArray<(string Role, OrganisationId Organisation)> Lost { get; init; } = [];

    /// <summary>The case clock's moment at which he asks; none: the end of the day.</summary>
    public Instant Now { get; init; }

    /// <summary>He is shown nothing that only a circle may know, even where he is in it: for lists that leave the house.</summary>
    public bool IsOpenOnly { get; init; }

    /// <summary>Set while a second person's approval runs an act in this viewer's name.</summary>
    internal Approval? Approval { get; init; }

    /// <summary>A committee's secretary or inspection head approves requests and reads the audit log.</summary>
    public bool Approves => Posts.Any(post => GuardedPosts.Approves(post.Role));

    /// <summary>The viewer with the posts that the directory knows on a day.</summary>
    public static Viewer Of(
        string account,
        PersonId person,
        string userName,
        string name,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        var posts = directory
            .PostsOf(person, today)
            .Select(post => new ViewerPost(post.Role, post.Organisation, directory.ReachAt(post.Organisation, today))
            {
                May = directory.Roles.Find(post.Role)?.May ?? [],
            })
            .ToImmutableArray();
        return new Viewer(
            account,
            person,
            userName,
            name,
            posts,
            posts.Any(post => post.Role == Roles.Administrator),
            today
        )
        {
            Lost = ReadScope.LostBy(person, directory, today),
        };
    }

    /// <summary>The ways of the organisations whose work he sees, without those that lie within another.</summary>
    public ImmutableArray<string> Paths
    {
        get
        {
            var paths = Posts.Select(post => post.Path).Distinct().ToArray();
            return
            [
                .. paths
                    .Where(path =>
                        !paths.Any(other => other != path && path.StartsWith(other, StringComparison.Ordinal))
                    )
                    .Order(StringComparer.Ordinal),
            ];
        }
    }

    public bool Sees(string path) => Posts.Any(post => path.StartsWith(post.Path, StringComparison.Ordinal));

    /// <summary>Holds one of the roles at the organisation itself.</summary>
    public bool Holds(string role, OrganisationId organisation) =>
        Posts.Any(post => post.Role == role && post.Organisation == organisation);

    public bool HoldsAny(IEnumerable<string> roles) => Posts.Any(post => roles.Contains(post.Role));

    /// <summary>Whether something comes with one of his posts, wherever he holds it.</summary>
    public bool May(PostRight right) => Posts.Any(post => post.May.Contains(right));
}

/// <summary>The viewer as storage's gate asks for him.</summary>
public static class ViewerForReads
{
    public static ReadScope ForReads(this Viewer viewer) =>
        new(viewer.Person, viewer.Paths, viewer.Administrator)
        {
            IsOpenOnly = viewer.IsOpenOnly,
            Lost = viewer.Lost,
            Keeps =
            [
                .. viewer.Posts.Where(post => Roles.IsOfBoard(post.Role)).Select(post => post.Organisation).Distinct(),
            ],
            Now = viewer.Now == default ? ReadScope.EndOf(viewer.Today) : viewer.Now,
            Inspects =
            [
                .. viewer
                    .Posts.Where(post => post.May.Contains(PostRight.Inspect))
                    .Select(post => post.Organisation)
                    .Distinct(),
            ],
        };
}
