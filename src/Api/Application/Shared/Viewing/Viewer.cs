using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Guarding;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>
/// A post that a viewer holds on the case clock's day. <c>Path</c> is the common prefix of the paths of the organisation and all below it:
/// "/1/12/345/", or "/" for the province.
/// </summary>
public sealed record ViewerPost(string Role, OrganisationId Organisation, string Path)
{
    /// <summary>The rights that come with the post.</summary>
    public ImmutableArray<PostRight> May { get; init; } = [];
}

/// <summary>
/// A person who reads or acts, with the posts held on that day. Rights follow the posts, and cover each post's organisation and those below
/// it.
/// </summary>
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
    /// <summary>The viewer signed in with a one-time password and can only choose a new password.</summary>
    public bool HasOneTimePassword { get; init; }

    /// <summary>The session of the request. Null in background work, and for a token from a release that kept no sessions.</summary>
    public Session? Session { get; init; }

    /// <summary>The request in which the reading happens. Null in background work.</summary>
    public ReaderVisit? Visit { get; init; }

    /// <summary>The posts that the viewer no longer holds.</summary>
    public ImmutableArray<(string Role, OrganisationId Organisation)> FormerPosts { get; init; } = [];

    /// <summary>The case clock's time of the request. If it is not set, the end of the day is used.</summary>
    public Instant Now { get; init; }

    /// <summary>Hides all restricted data, even if the viewer has access. Used for exported lists.</summary>
    public bool HidesRestricted
    {
        get => field || IsUnconfirmed || IsOfflineCopy;
        init;
    }

    /// <summary>The page will be stored on the viewer's device, so it shows nothing restricted or private.</summary>
    public bool IsOfflineCopy { get; init; }

    /// <summary>Somebody else has seen the password, and no other person has confirmed the account since.</summary>
    public bool HasUnconfirmedAccount { get; init; }

    /// <summary>The viewer signed in with a slip's QR code or a recovery code, and has never chosen a password.</summary>
    public bool HasNoPassword { get; init; }

    /// <summary>The viewer signed in on their own device too long ago.</summary>
    public bool MustSignInAgain { get; init; }

    /// <summary>
    /// The installation requires a second factor for more than ordinary work, and this session has not passed one.
    /// </summary>
    public bool LacksSecondFactor { get; init; }

    /// <summary>
    /// The account's second factor was added with only the password, and no other person has confirmed the account
    /// since.
    /// </summary>
    public bool HasUnconfirmedFactor { get; init; }

    /// <summary>The session is valid only for ordinary work, until the viewer gives further proof of who they are.</summary>
    public bool NeedsProof => MustSignInAgain || LacksSecondFactor || HasUnconfirmedFactor;

    /// <summary>The viewer reads nothing restricted, and approves nothing.</summary>
    public bool IsUnconfirmed => HasUnconfirmedAccount || NeedsProof;

    /// <summary>
    /// Not even the password proves who the viewer is. They cannot ask for an approval or change who votes.
    /// </summary>
    public bool MayBeSomebodyElse => HasUnconfirmedAccount || MustSignInAgain;

    /// <summary>Tells an unconfirmed viewer what to do next.</summary>
    public Refusal WhyUnconfirmed =>
        this switch
        {
            { HasNoPassword: true } => ProofRefusals.Password,
            { MustSignInAgain: true } => ProofRefusals.SignInAgain,
            { LacksSecondFactor: true } => ProofRefusals.SecondFactor,
            _ => Refusals.Unconfirmed,
        };

    /// <summary>
    /// Stays true when <see cref="Administrator"/> is set to false because the session needs further proof.
    /// </summary>
    public bool HasAdministratorPost
    {
        get => field || Administrator;
        private init;
    }

    public bool HasEmail { get; init; }

    public bool HasRecoveryAddress { get; init; }

    /// <summary>Set while an action that a second person has approved runs in this viewer's name.</summary>
    internal SecondPersonApproval? Approval { get; init; }

    /// <summary>A committee's secretary or inspection head approves requests and reads the audit log.</summary>
    public bool IsApprover => Posts.Any(post => GuardedPosts.CanApprove(post.Role));

    /// <summary>Creates a viewer with the posts that the person holds on a date.</summary>
    public static Viewer Create(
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
            .Select(post => new ViewerPost(
                post.Role,
                post.Organisation,
                directory.PathPrefixAt(post.Organisation, today)
            )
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
            FormerPosts = directory.LostPostsOf(person, today),
        };
    }

    /// <summary>The paths of the organisations whose work the viewer sees, without those that are inside another.</summary>
    public ImmutableArray<string> Paths
    {
        get
        {
            if (Posts is [var only])
                return [only.Path];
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

    /// <summary>Which sanctions of a cell's members, or of an organisation, the viewer may see.</summary>
    public SanctionVisibility SanctionsAt(OrganisationId place, OrganisationDirectory directory, DateOnly today) =>
        IsUnconfirmed ? SanctionVisibility.Nothing : SanctionRights.GetVisibility(place, Person, directory, today);

    internal Viewer WithoutAdministration() =>
        this with
        {
            HasAdministratorPost = HasAdministratorPost,
            Administrator = false,
            Posts = Posts.RemoveAll(post => post.Role == Roles.Administrator),
        };

    public bool Sees(string path) => Posts.Any(post => path.StartsWith(post.Path, StringComparison.Ordinal));

    /// <summary>Whether the viewer holds the role at exactly this organisation.</summary>
    public bool Holds(string role, OrganisationId organisation) =>
        Posts.Any(post => post.Role == role && post.Organisation == organisation);

    public bool HoldsAny(IEnumerable<string> roles) => Posts.Any(post => roles.Contains(post.Role));

    /// <summary>Whether any of the viewer's posts, in any organisation, has the right.</summary>
    public bool May(PostRight right) => Posts.Any(post => post.May.Contains(right));
}

/// <summary>Converts a viewer into the scope with which storage checks access.</summary>
public static class ViewerForReads
{
    public static ReadScope ForReads(this Viewer viewer) =>
        new(viewer.Person, viewer.Paths, viewer.Administrator)
        {
            HidesRestricted = viewer.HidesRestricted,
            IsUnconfirmed = viewer.IsUnconfirmed,
            Visit = viewer.Visit,
            LostPosts = viewer.FormerPosts,
            BoardUnits =
            [
                .. viewer.Posts.Where(post => Roles.IsOfBoard(post.Role)).Select(post => post.Organisation).Distinct(),
            ],
            Now = viewer.Now == default ? ReadScope.EndOf(viewer.Today) : viewer.Now,
            InspectionUnits =
            [
                .. viewer
                    .Posts.Where(post => post.May.Contains(PostRight.Inspect))
                    .Select(post => post.Organisation)
                    .Distinct(),
            ],
        };
}
