using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>A dated row in the access list of a restricted case. Despite the name, it may also deny access.</summary>
/// <param name="Person">
/// null: whoever holds an inspection post of the organisation, or with <see cref="Keeps"/> a post of its organisation board
/// </param>
/// <param name="Role">the post through which the person got access; losing it ends the access</param>
/// <param name="Organisation">the organisation for which the person acts in the case</param>
/// <param name="As">
/// why the person is listed: <see cref="Handles"/>, <see cref="Named"/>, <see cref="Asked"/> (requested access),
/// <see cref="Inspects"/> or <see cref="Keeps"/>; with <see cref="Involved"/> the person learns nothing
/// </param>
/// <param name="Step">the step for which the person has access; null: the whole case</param>
public sealed record AccessGrant(
    int Id,
    PersonId? Person,
    string Name,
    string Role,
    OrganisationId Organisation,
    string As,
    string? Step,
    Instant Since
)
{
    public const string Handles = "handles",
        Named = "named",
        Asked = "asked",
        Inspects = "inspects",
        Keeps = "keeps",
        Involved = "involved";

    /// <summary>When the access ends; null: it lasts as long as the person has the work.</summary>
    public Instant? Until { get; init; }

    /// <summary>The reason that the person gave; null: the work is reason enough.</summary>
    public string? Why { get; init; }

    /// <summary>The name of the actor whose act added this row.</summary>
    public string By { get; init; } = "";

    public bool GrantsAccessAt(Instant at) => As != Involved && Since <= at && (Until is not { } end || end > at);

    /// <summary>Whether a post heads the body through which this person has access.</summary>
    public bool IsHeadedBy(string role, OrganisationId at, Roles roles) =>
        As is not (Asked or Involved) && at == Organisation && roles.IsHeadOf(role, Role);

    /// <summary>Whether the other row is the same person with the same work.</summary>
    internal bool IsSameAs(AccessGrant other) =>
        (Person, Role, Organisation, As, Step) == (other.Person, other.Role, other.Organisation, other.As, other.Step);
}

/// <summary>The people with access to the case have changed.</summary>
/// <param name="In">rows that are new, or whose end has changed</param>
/// <param name="Out">rows that have ended</param>
public sealed record AccessListChanged(ImmutableArray<AccessGrant> In, ImmutableArray<int> Out) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Circle = (@case.Circle ?? EmptyAccessList)
                .RemoveRange(Out)
                .SetItems(In.Select(row => KeyValuePair.Create(row.Id, row))),
            LastId = In.Select(row => row.Id).Append(@case.LastId).Max(),
        };

    public static readonly ImmutableSortedDictionary<int, AccessGrant> EmptyAccessList = ImmutableSortedDictionary<
        int,
        AccessGrant
    >.Empty;
}

/// <summary>The case becomes less secret. Whoever sees its organisation's cases sees it too, with everything that was typed.</summary>
public sealed record ClassEased(Confidentiality Class) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Class = Class, Circle = null };
}
