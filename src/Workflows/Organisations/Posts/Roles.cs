using System.Collections.Frozen;
using System.Collections.Immutable;

namespace Procedures.Organisations;

/// <summary>
/// The posts that work is routed to. They are data: the program ships with those of <c>posts.json</c>, an office adds its own and words them anew. The names here are
/// those on which something rests that no list can say: who signs, who administers. After the chain of who steps in the work goes to the organisation officer of the
/// grassroots organisation, on behalf.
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

    /// <summary>Ủy ban kiểm tra: what they ask and answer never goes to an organisation officer.</summary>
    public const string InspectionHead = "inspection-head",
        InspectionOfficer = "inspection-officer";
    public const string PropagandaOfficer = "propaganda-officer";
    public const string ProvincialOrganisationOfficer = "provincial-organisation-officer";
    public const string ProvincialOrganisationHead = "provincial-organisation-head";
    public const string Administrator = "administrator";

    private readonly FrozenDictionary<string, PostKind> known;

    internal Roles(ImmutableArray<PostKind> kinds)
    {
        Kinds = kinds;
        known = kinds.ToFrozenDictionary(kind => kind.Id);
        All = [.. kinds.Select(kind => kind.Id)];
        Leading = [.. kinds.Where(kind => kind.May.Contains(PostRight.Lead)).Select(kind => kind.Id)];
    }

    /// <summary>Those that the program ships with.</summary>
    public static Roles Shipped => PostBook.Shipped.Roles;

    /// <summary>Everything that is known of each, also of those that nobody gets any more.</summary>
    public ImmutableArray<PostKind> Kinds { get; }

    /// <summary>Their ids.</summary>
    public ImmutableArray<string> All { get; }

    /// <summary>Who answers for the work of an organisation and of those directly below it; each morning's digest goes to them.</summary>
    public ImmutableArray<string> Leading { get; }

    /// <summary>The posts that an organisation of a type has to give, the highest first.</summary>
    /// <param name="retired">also those that somebody may still hold there</param>
    public ImmutableArray<string> At(string type, bool retired = false) =>
        [
            .. Kinds
                .Where(kind => (retired || !kind.Retired) && kind.At.Contains(type))
                .OrderBy(kind => kind.Order)
                .Select(kind => kind.Id),
        ];

    public PostKind? Find(string role) => known.GetValueOrDefault(role);

    public bool IsKnown(string role) => known.ContainsKey(role);

    /// <summary>What comes with a post; an unknown one has nothing.</summary>
    public bool May(string role, PostRight right) => Find(role)?.May.Contains(right) == true;

    /// <summary>Persons of the case, not posts of an organisation: the case names them.</summary>
    public bool IsCasePerson(string role) => Find(role) is { At.IsEmpty: true };

    /// <summary>A post of an inspection commission.</summary>
    public bool IsInspection(string role) => May(role, PostRight.Inspect);

    /// <summary>A post of an organisation board, which keeps the personnel cases.</summary>
    public static bool IsOfBoard(string role) =>
        role is OrganisationOfficer or OrganisationHead or ProvincialOrganisationOfficer or ProvincialOrganisationHead;

    /// <summary>The name shown; an unknown role shows as its id.</summary>
    public string NameOf(string role, bool english = false) =>
        Find(role) is { } kind
            ? english
                ? kind.Name.En
                : kind.Vi
            : role;

    /// <summary>What somebody is who has work: his post; a member, where a field of the case names him.</summary>
    public string NameOfHolder(string role, bool english = false) =>
        IsKnown(role) ? NameOf(role, english)
        : english ? "Member"
        : "Đảng viên";

    /// <summary>Who steps in at the same organisation, in order; empty for an unknown role, whose work then goes to the organisation officer.</summary>
    public ImmutableArray<string> ChainOf(string role) => Find(role)?.StandIns ?? [];

    /// <summary>Who does the work on behalf, further up, when nobody at the organisation can.</summary>
    internal ImmutableArray<string> OnBehalfOf(string role) =>
        IsInspection(role)
            ? [InspectionOfficer, InspectionHead, CommitteeSecretary, StandingDeputySecretary]
            : [OrganisationOfficer, .. ChainOf(OrganisationOfficer)];

    /// <summary>Whether a post heads the body in which somebody works: the inspection commission has a head of its own, for whom also those work whom a case names; all others answer to the secretary.</summary>
    public bool Heads(string post, string works) =>
        IsInspection(works) || !IsKnown(works) ? post == InspectionHead : post is CellSecretary or CommitteeSecretary;

    /// <summary>What the post is called at the organisations above: a cell's secretary answers to the committee's.</summary>
    internal string Above(string role) => Find(role)?.Above ?? role;

    /// <summary>Deputies act in the place of an absent head; everybody else who steps in enters the work on behalf.</summary>
    internal bool IsDeputyOf(string deputy, string role) => Find(role)?.Deputies.Contains(deputy) == true;

    /// <summary>The same post under another name.</summary>
    internal bool IsEqualTo(string held, string role) => Find(role)?.SameAs.Contains(held) == true;
}
