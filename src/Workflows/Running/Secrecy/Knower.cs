using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>Somebody who may know a need-to-know case, or never may: a dated row of its circle.</summary>
/// <param name="Person">null: whoever holds an inspection post of the organisation, or with <see cref="Keeps"/> a post of its organisation board</param>
/// <param name="Role">the post through which he came in; with it he is out</param>
/// <param name="Organisation">where he does what he has to do with it</param>
/// <param name="As">what that is: <see cref="Handles"/>, <see cref="Named"/>, <see cref="Asked"/>, <see cref="Inspects"/>; or <see cref="Involved"/>, and he learns nothing</param>
/// <param name="Step">for which he knows it; null: for the whole of the case</param>
public sealed record Knower(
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

    /// <summary>From then on he knows it no more; null: as long as the work is his.</summary>
    public Instant? Until { get; init; }

    /// <summary>The reason he gave; null: the work is reason enough.</summary>
    public string? Why { get; init; }

    /// <summary>Whose act brought him in.</summary>
    public string By { get; init; } = "";

    public bool KnowsAt(Instant at) => As != Involved && Since <= at && (Until is not { } end || end > at);

    /// <summary>Whether a post heads the body for which he knows it.</summary>
    public bool IsHeadedBy(string role, OrganisationId at, Roles roles) =>
        As is not (Asked or Involved) && at == Organisation && roles.Heads(role, Role);

    /// <summary>The same person with the same work.</summary>
    internal bool IsSameAs(Knower other) =>
        (Person, Role, Organisation, As, Step) == (other.Person, other.Role, other.Organisation, other.As, other.Step);
}

/// <summary>Others may know the case now.</summary>
/// <param name="In">rows that are new, or that end at another time than was said</param>
/// <param name="Out">rows that have ended</param>
public sealed record CircleChanged(ImmutableArray<Knower> In, ImmutableArray<int> Out) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Circle = (@case.Circle ?? NoCircle)
                .RemoveRange(Out)
                .SetItems(In.Select(row => KeyValuePair.Create(row.Id, row))),
            LastId = In.Select(row => row.Id).Append(@case.LastId).Max(),
        };

    public static readonly ImmutableSortedDictionary<int, Knower> NoCircle = ImmutableSortedDictionary<
        int,
        Knower
    >.Empty;
}

/// <summary>The case is less secret from now on: whoever sees its organisation's cases sees it, with all that was typed.</summary>
public sealed record ClassEased(Confidentiality Class) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Class = Class, Circle = null };
}
