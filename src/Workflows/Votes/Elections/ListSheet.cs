using Procedures.Rules;

namespace Procedures.Votes.Elections;

/// <summary>A name from the floor.</summary>
/// <param name="By">the person who nominated the candidate; for a self-nomination, the candidate</param>
/// <param name="Supporters">how many of those present support the nomination; asked only when a rule requires it</param>
public sealed record FloorName(PersonId Member, PersonId? By, bool Agreed, int? Supporters);

/// <summary>Somebody who asks to be taken off the list; the meeting decides.</summary>
public sealed record Withdrawal(PersonId Member, bool Allowed);

/// <summary>A member of the counting board.</summary>
public sealed record Teller(PersonId Member, bool Head);

/// <summary>What a meeting decided about the list of candidates for an office.</summary>
/// <param name="Proposed">the names that the convening committee proposes; in a reopened list, those who were not elected</param>
public sealed record ListSheet(int Seats, ImmutableArray<PersonId> Proposed)
{
    public ImmutableArray<FloorName> Floor { get; init; } = [];
    public ImmutableArray<Withdrawal> Withdrawn { get; init; } = [];

    /// <summary>The candidates whom the meeting keeps when the list is too long; empty: those with the most supporters.</summary>
    public ImmutableArray<PersonId> Keep { get; init; } = [];

    /// <summary>Members who agree to the list, by card.</summary>
    public int For { get; init; }
    public int Against { get; init; }
    public ImmutableArray<Teller> Board { get; init; } = [];
}

/// <summary>The rules for the list of candidates for an office.</summary>
/// <param name="Motion">the share of the base that must agree to the list</param>
public sealed record ListRules(Threshold Motion)
{
    public int? SeatsMin { get; init; }
    public int? SeatsMax { get; init; }

    /// <summary>There must be more names than seats.</summary>
    public bool SurplusRequired { get; init; }

    /// <summary>The limit on the number of names beyond the seats; null: no limit.</summary>
    public CapRule? SurplusMax { get; init; }

    /// <summary>The share of those present who must agree to a name from the floor; null: nobody is asked.</summary>
    public Threshold? Support { get; init; }

    /// <summary>A member of the convening committee may neither nominate outside its list nor stand without being on that list.</summary>
    public bool BindsCommittee { get; init; }
}

/// <summary>The facts from the register and the roll on the day of the election.</summary>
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

    /// <summary>The only people who may stand; null: every full member may.</summary>
    public IReadOnlySet<PersonId>? Among { get; init; }

    /// <summary>The people whom this meeting has already elected to another post, or to the same body. Nobody is elected twice.</summary>
    public IReadOnlySet<PersonId> Posts { get; init; } = ImmutableHashSet<PersonId>.Empty;

    /// <summary>The people who are barred from standing. The meeting is not told why.</summary>
    public IReadOnlySet<PersonId> Barred { get; init; } = ImmutableHashSet<PersonId>.Empty;

    /// <summary>Names of people who are not on the roll.</summary>
    public Func<PersonId, string?> NameElsewhere { get; init; } = _ => null;

    public RollMember? Find(PersonId person) => Members.FirstOrDefault(member => member.Person == person);

    /// <summary>
    /// Returns why a person may not stand here; null: the person may. Age and health are not checked.
    /// </summary>
    public TurnedAway? RejectionOf(PersonId person)
    {
        var member = Find(person);
        string?[] found =
        [
            Eligibility.CauseAgainst(Purpose.Election, member, On),
            Among?.Contains(person) == false ? Causes.NotElected : null,
            Posts.Contains(person) ? Causes.HoldsPost : null,
        ];
        string[] causes = [.. found.OfType<string>()];
        if (
            causes.Length == 0
            && Eligibility.IsEligibleByRoll(Purpose.Election, member, On)
            && !Barred.Contains(person)
        )
            return null;
        var name = ToCandidate(person).Name;
        var why =
            causes.Length > 0 ? Causes.Sentence(name, Purpose.Election, causes, On, Organisation) : Causes.Barred(name);
        return new(person, name, why.Vi, why.En);
    }

    public Candidate ToCandidate(PersonId person) =>
        new(person, Find(person)?.Name ?? NameElsewhere(person) ?? $"({person})");
}
