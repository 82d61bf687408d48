using System.Collections.Frozen;

namespace Procedures.Organisations;

/// <summary>
/// The posts that work is routed to. They are data: the program ships with <c>posts.json</c>, and an office can add and reword posts. The
/// constants name the posts that the code depends on, such as those who sign or administer. If nobody in the chain of stand-ins can act,
/// the work goes to the organisation officer of the grassroots organisation, on behalf.
/// </summary>
public sealed class Roles
{
    public const string CellSecretary = "cell-secretary";
    public const string CellDeputy = "cell-deputy";
    public const string Helper = "helper";
    public const string Sponsor = "sponsor";
    public const string Teller = "teller";
    public const string CommitteeSecretary = "committee-secretary";
    public const string StandingDeputySecretary = "standing-deputy-secretary";
    public const string OrganisationOfficer = "organisation-officer";
    public const string OrganisationHead = "organisation-head";
    public const string Clerk = "clerk";

    /// <summary>A member of a committee above who follows a cell.</summary>
    public const string AssignedMember = "assigned-member";

    /// <summary>Ủy ban kiểm tra. The work of these posts never goes to an organisation officer.</summary>
    public const string InspectionHead = "inspection-head",
        InspectionOfficer = "inspection-officer";
    public const string PropagandaOfficer = "propaganda-officer";
    public const string ProvincialOrganisationOfficer = "provincial-organisation-officer";
    public const string ProvincialOrganisationHead = "provincial-organisation-head";
    public const string Administrator = "administrator";

    /// <summary>
    /// The second person whom a form names to confirm it. This is not a post: a teller or a secretary can be that
    /// person.
    /// </summary>
    internal const string Confirmer = "confirmer";

    private const string StandInPrefix = "for:";

    private readonly FrozenDictionary<string, PostKind> kindsById;
    private readonly FrozenDictionary<string, Text> labels;
    private readonly ILookup<string, PostKind> kindsByOrganisationType;

    internal Roles(ImmutableArray<PostKind> kinds)
    {
        Kinds = kinds;
        kindsById = kinds.ToFrozenDictionary(kind => kind.Id);
        labels = kinds.ToFrozenDictionary(kind => kind.Id, kind => new Text(kind.Vi, kind.Name.En));
        kindsByOrganisationType = kinds
            .OrderBy(kind => kind.Order)
            .SelectMany(kind => kind.At.Distinct(), (kind, type) => (kind, type))
            .ToLookup(pair => pair.type, pair => pair.kind);
        All = [.. kinds.Select(kind => kind.Id)];
        Leading = [.. kinds.Where(kind => kind.May.Contains(PostRight.Lead)).Select(kind => kind.Id)];
    }

    /// <summary>The posts that the program ships with.</summary>
    public static Roles Shipped => PostBook.Shipped.Roles;

    /// <summary>The definitions of all posts, including retired ones.</summary>
    public ImmutableArray<PostKind> Kinds { get; }

    /// <summary>The ids of all posts, including retired ones.</summary>
    public ImmutableArray<string> All { get; }

    /// <summary>
    /// The posts that are responsible for the work of an organisation and those directly below it. They get each morning's digest.
    /// </summary>
    public ImmutableArray<string> Leading { get; }

    /// <summary>Returns the posts that an organisation of this type has, highest first.</summary>
    /// <param name="retired">also returns retired posts, which somebody may still hold</param>
    public ImmutableArray<string> ListForType(string type, bool retired = false) =>
        [.. kindsByOrganisationType[type].Where(kind => retired || !kind.Retired).Select(kind => kind.Id)];

    public PostKind? Find(string role) => kindsById.GetValueOrDefault(role);

    public bool IsKnown(string role) => kindsById.ContainsKey(role);

    /// <summary>Whether somebody acted as the second person of a form, which is not a post.</summary>
    public static bool IsConfirmer(string role) => role == Confirmer;

    /// <summary>Whether somebody acted in a post of an organisation, and not as a person whom a form names.</summary>
    public bool IsOfOrganisation(string role) => !IsConfirmer(role) && Find(PostOf(role)) is { At.IsEmpty: false };

    /// <summary>Checks whether a post has a right. An unknown post has no rights.</summary>
    public bool May(string role, PostRight right) => Find(role)?.May.Contains(right) == true;

    /// <summary>Checks whether the role is for a person whom the case names, and not a post of an organisation.</summary>
    public bool IsCasePerson(string role) => Find(role) is { At.IsEmpty: true };

    /// <summary>A post of an inspection commission.</summary>
    public bool IsInspection(string role) => May(role, PostRight.Inspect);

    /// <summary>A post of an organisation board, which keeps the personnel cases.</summary>
    public static bool IsOfBoard(string role) =>
        role is OrganisationOfficer or OrganisationHead or ProvincialOrganisationOfficer or ProvincialOrganisationHead;

    /// <summary>The name shown; an unknown role shows as its id.</summary>
    public Text LabelOf(string role) => labels.GetValueOrDefault(role) ?? new(role, role);

    public string NameOf(string role) => LabelOf(role).Vi;

    /// <summary>The role of somebody who does the work of a post that they no longer hold: "for:clerk".</summary>
    internal static string StandInFor(string post) => StandInPrefix + post;

    /// <summary>Returns the post whose work a role does: "clerk" for both "clerk" and "for:clerk".</summary>
    internal static string PostOf(string role) =>
        role.StartsWith(StandInPrefix, StringComparison.Ordinal) ? role[StandInPrefix.Length..] : role;

    /// <summary>Returns the title of a task's holder: the name of the post, or "Member" if a field of the case names the person.</summary>
    public Text LabelOfHolder(string role)
    {
        if (labels.TryGetValue(PostOf(role), out var label))
            return label;
        return role == Confirmer ? new("Người xác nhận", "Person confirming the result") : new("Đảng viên", "Member");
    }

    /// <summary>Who steps in at the same organisation, in order; empty for an unknown role, whose work then goes to the organisation officer.</summary>
    public ImmutableArray<string> StandInChainOf(string role) => Find(role)?.StandIns ?? [];

    /// <summary>Who does the work on behalf, further up, when nobody at the organisation can.</summary>
    internal ImmutableArray<string> OnBehalfChainOf(string role) =>
        IsInspection(role)
            ? [InspectionOfficer, InspectionHead, CommitteeSecretary, StandingDeputySecretary]
            : [OrganisationOfficer, .. StandInChainOf(OrganisationOfficer)];

    /// <summary>
    /// Checks whether a post heads the body in which a role works. Inspection posts and people whom a case names are under the head of the
    /// inspection commission. All others, and whoever confirms a result, are under the secretary.
    /// </summary>
    public bool IsHeadOf(string post, string role)
    {
        var headedPost = PostOf(role);
        var isNamedByCase = !IsKnown(headedPost) && headedPost != Confirmer;
        return IsInspection(headedPost) || isNamedByCase
            ? post == InspectionHead
            : post is CellSecretary or CommitteeSecretary;
    }

    /// <summary>Returns the matching post at the organisations above: for a cell's secretary, the committee's secretary.</summary>
    internal string MatchingPostAbove(string role) => Find(role)?.Above ?? role;

    /// <summary>
    /// Checks whether a post is a deputy of the role. A deputy acts in place of an absent head. Any other stand-in
    /// enters the work on behalf.
    /// </summary>
    internal bool IsDeputyOf(string deputy, string role) => Find(role)?.Deputies.Contains(deputy) == true;

    /// <summary>Checks whether the held post is the same as the role, under another name.</summary>
    internal bool IsSamePost(string held, string role) => Find(role)?.SameAs.Contains(held) == true;
}
