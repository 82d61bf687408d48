using System.Collections.Immutable;
using Procedures.Rules;

namespace Procedures.Votes.Elections;

/// <summary>A name from the floor.</summary>
/// <param name="By">who put him forward; himself when he stands of his own accord</param>
/// <param name="Supporters">how many present agree that he stands; not asked where no rule demands it</param>
public sealed record FloorName(PersonId Member, PersonId? By, bool Agreed, int? Supporters);

/// <summary>Somebody who asks to be taken off the list; the meeting decides.</summary>
public sealed record Withdrawal(PersonId Member, bool Allowed);

/// <summary>One of the counting board.</summary>
public sealed record Teller(PersonId Member, bool Head);

/// <summary>What a meeting decided about the list of candidates for an office.</summary>
/// <param name="Proposed">names of the committee that convened; in a reopened list those who were not elected</param>
public sealed record ListSheet(int Seats, ImmutableArray<PersonId> Proposed)
{
    public ImmutableArray<FloorName> Floor { get; init; } = [];
    public ImmutableArray<Withdrawal> Withdrawn { get; init; } = [];

    /// <summary>Whom the meeting keeps of a list that is too long; empty: those with most supporters.</summary>
    public ImmutableArray<PersonId> Keep { get; init; } = [];

    /// <summary>Members who agree to the list, by card.</summary>
    public int For { get; init; }
    public int Against { get; init; }
    public ImmutableArray<Teller> Board { get; init; } = [];
}

/// <summary>What the rules say of the list of an office.</summary>
/// <param name="Motion">the share of the base that agrees to the list</param>
public sealed record ListRules(Threshold Motion)
{
    public int? SeatsMin { get; init; }
    public int? SeatsMax { get; init; }

    /// <summary>There must be more names than seats.</summary>
    public bool SurplusRequired { get; init; }

    /// <summary>How many more; null: as many as there are.</summary>
    public CapRule? SurplusMax { get; init; }

    /// <summary>The share of those present who must agree to a name from the floor; null: nobody is asked.</summary>
    public Threshold? Support { get; init; }

    /// <summary>Who sits on the committee that convened may neither nominate outside its list nor stand without being on it.</summary>
    public bool BindsCommittee { get; init; }
}

/// <summary>What the register and the roll say of the day of the election.</summary>
/// <param name="Members">everybody on the roll of the organisation</param>
/// <param name="Present">members with a right to vote who are there</param>
/// <param name="Base">the base of the election</param>
public sealed record Electorate(
    string Organisation,
    DateOnly On,
    ImmutableArray<RollMember> Members,
    int Present,
    int Base
)
{
    /// <summary>The committee that convened the meeting.</summary>
    public IReadOnlySet<PersonId> Committee { get; init; } = ImmutableHashSet<PersonId>.Empty;

    /// <summary>Who alone may stand; null: every official member.</summary>
    public IReadOnlySet<PersonId>? Among { get; init; }

    /// <summary>Who was elected to another post, or to the same body, at this meeting: nobody is elected twice.</summary>
    public IReadOnlySet<PersonId> Posts { get; init; } = ImmutableHashSet<PersonId>.Empty;

    /// <summary>Who gets no post for a time; nobody at the meeting is told why.</summary>
    public IReadOnlySet<PersonId> Barred { get; init; } = ImmutableHashSet<PersonId>.Empty;

    /// <summary>Names of people who are not on the roll.</summary>
    public Func<PersonId, string?> NameElsewhere { get; init; } = _ => null;

    public RollMember? Find(PersonId person) => Members.FirstOrDefault(member => member.Person == person);

    /// <summary>Every reason why somebody may not stand here; none: he may.</summary>
    public ImmutableArray<string> ReasonsAgainst(PersonId person) =>
        [
            .. Standing.ReasonsAgainst(person, Find(person), On, Among),
            .. Posts.Contains(person) ? [Standing.HoldsPost] : ImmutableArray<string>.Empty,
            .. Barred.Contains(person) ? [Standing.Barred] : ImmutableArray<string>.Empty,
        ];

    public Candidate Named(PersonId person) =>
        new(person, Find(person)?.Name ?? NameElsewhere(person) ?? $"({person})");
}
