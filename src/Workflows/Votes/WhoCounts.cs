using System.Collections.Frozen;
using Procedures.Rules;

namespace Procedures.Votes;

/// <summary>
/// Says which members of a roll are in a base, from a list rule (<c>vote.base.*</c>). In a committee only
/// <see cref="WithoutSuspended"/>, <see cref="WithoutElsewhereAndAbsent"/> and <see cref="WithPersonConcerned"/> apply.
/// </summary>
public sealed record WhoCounts
{
    /// <summary>The bases of a threshold that are not rules: all members of the body, and those of the meeting's base who came.</summary>
    public const string MembersOfBody = "members-of-body",
        Present = "present";

    /// <summary>The rules for the base of a cell's vote and of a committee's, where a threshold names no other.</summary>
    internal const string CellRule = "vote.base.cell",
        CommitteeRule = "vote.base.committee";

    /// <summary>Everybody but the person concerned counts.</summary>
    public static readonly WhoCounts Everybody = new();

    private const string Official = "official-on-meeting-date",
        Suspended = "minus-suspended",
        Prosecuted = "minus-prosecuted",
        Exempt = "minus-exempt-and-absent",
        Elsewhere = "minus-temporary-elsewhere",
        ElsewhereAndAbsent = "minus-temporary-elsewhere-and-absent",
        Excused = "minus-excused",
        AbsentDelegates = "minus-absent-delegates",
        Concerned = "with-person-concerned",
        OnBusiness = "away-on-business-counts";

    private static readonly FrozenSet<string> Keywords =
    [
        Official,
        Suspended,
        Prosecuted,
        Exempt,
        Elsewhere,
        ElsewhereAndAbsent,
        Excused,
        AbsentDelegates,
        Concerned,
        OnBusiness,
    ];

    /// <summary>
    /// The rule without any keyword, and one rule for each keyword. Each keyword acts independently of the others. So
    /// if all these rules treat a member in the same way, any rule that an office can write does too.
    /// </summary>
    internal static readonly ImmutableArray<WhoCounts> Elementary = [Everybody, .. Keywords.Select(word => By([word]))];

    private WhoCounts() { }

    /// <summary>The right to vote has begun by the meeting's day.</summary>
    public bool OnlyWithRightToVote { get; private init; }
    public bool WithoutSuspended { get; private init; }

    /// <summary>A member under criminal investigation does not count, although they still attend the cell's meetings.</summary>
    internal bool WithoutProsecuted { get; private init; }

    /// <summary>An exempt member counts only when present.</summary>
    public bool WithoutExemptAndAbsent { get; private init; }

    /// <summary>A member in temporary activity elsewhere never counts.</summary>
    public bool WithoutElsewhere { get; private init; }

    /// <summary>A member in temporary activity elsewhere counts only when present.</summary>
    public bool WithoutElsewhereAndAbsent { get; private init; }

    /// <summary>A member who missed the whole meeting for an accepted reason does not count.</summary>
    public bool WithoutExcused { get; private init; }

    /// <summary>A delegate who missed the whole congress does not count, whatever the reason.</summary>
    internal bool WithoutAbsentDelegates { get; private init; }

    /// <summary>Whether the subject of the case counts.</summary>
    public bool WithPersonConcerned { get; private init; }

    /// <exception cref="UnfitRule">The rule is not a list, or has an unknown keyword. Ignoring it could give a wrong
    /// result.</exception>
    public static WhoCounts By(RuleValue rule) =>
        rule.Items.FirstOrDefault(word => !Keywords.Contains(word)) is { } unknown
            ? throw new UnfitRule(rule.Id, $"list with “{unknown}”", "voter eligibility list")
            : By(rule.Items);

    private static WhoCounts By(ImmutableArray<string> words) =>
        new()
        {
            OnlyWithRightToVote = words.Contains(Official),
            WithoutSuspended = words.Contains(Suspended),
            WithoutProsecuted = words.Contains(Prosecuted),
            WithoutExemptAndAbsent = words.Contains(Exempt),
            WithoutElsewhere = words.Contains(Elsewhere),
            WithoutElsewhereAndAbsent = words.Contains(ElsewhereAndAbsent),
            WithoutExcused = words.Contains(Excused),
            WithoutAbsentDelegates = words.Contains(AbsentDelegates),
            WithPersonConcerned = words.Contains(Concerned),
        };
}

/// <summary>Who came to a meeting, and whose absence was accepted. Both sets are empty until the attendance is entered.</summary>
public sealed record Attendance(ImmutableHashSet<PersonId> Came, ImmutableHashSet<PersonId> Excused)
{
    public static readonly Attendance Unknown = new([], []);

    /// <summary>The people who were summoned are delegates.</summary>
    internal bool IsOfDelegates { get; init; }

    /// <summary>Those who attended an earlier session of a congress that has resumed. They count even if they are absent now.</summary>
    internal ImmutableHashSet<PersonId> CameEarlier { get; init; } = [];

    internal bool CameAtAnyTime(PersonId person) => Came.Contains(person) || CameEarlier.Contains(person);

    internal static Attendance From(IEnumerable<PersonId> came) => new([.. came], []);
}
