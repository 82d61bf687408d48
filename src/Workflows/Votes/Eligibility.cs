using Procedures.Organisations;

namespace Procedures.Votes;

/// <summary>What a person is named for.</summary>
public enum Purpose
{
    /// <summary>To stand in an election.</summary>
    Election,

    /// <summary>To be appointed to a committee, or as its secretary or deputy.</summary>
    Seat,

    /// <summary>To be given any other post. Its holder need not be a member.</summary>
    Post,

    /// <summary>To be planned, selected or appointed for a higher post.</summary>
    Promotion,
    Sponsorship,
    Transfer,

    /// <summary>To be struck off or allowed to leave, which must not replace an expulsion (22-QĐ/TW, art. 9.9).</summary>
    Leaving,
    Award,
    Badge,
}

/// <summary>What can bar a person. Each is read only if the answer depends on it.</summary>
/// <param name="Member">the person's record on the day; null: the person is not in the register</param>
/// <param name="IsUnderReview">whether a restricted case about the person is open</param>
/// <param name="Months">the value of a rule on a day</param>
public sealed record BarFacts(
    Func<MemberRecord?> Member,
    Func<bool> IsUnderReview,
    Func<IEnumerable<RegisterRecord>> Sanctions,
    Func<string, DateOnly, int> Months
);

/// <summary>
/// Says who may vote, stand, be appointed, sponsor or be rated. A <em>cause</em> may be shown to anybody. A
/// <em>bar</em>
/// is confidential, so all bars get one answer. See docs/reference/procedures/members-and-cells.md#who-is-eligible.
/// </summary>
public static class Eligibility
{
    /// <summary>The rule for how many months a member must have belonged to the Party to be rated.</summary>
    public const string MonthsBeforeRating = "rating.excluded.months";

    /// <summary>Checks whether a suspension, a sanction or an open restricted case stands in the way.</summary>
    public static bool IsBarred(Purpose purpose, DateOnly on, BarFacts person) =>
        purpose switch
        {
            // the accused keep their rights until the conclusion (22-QĐ/TW, art. 20.5), so a review bars no election
            Purpose.Election => IsSuspended(purpose, person) || WasRecentlyRemoved(on, person),
            Purpose.Seat or Purpose.Post => IsBarred(Purpose.Election, on, person) || person.IsUnderReview(),
            Purpose.Promotion => IsBarred(Purpose.Post, on, person)
                || on <= Sanctions.NoPromotionUntil(person.Sanctions(), person.Months),
            Purpose.Sponsorship => IsSuspended(purpose, person),
            Purpose.Transfer or Purpose.Leaving or Purpose.Award => person.IsUnderReview(),
            Purpose.Badge => person.IsUnderReview() || on <= Sanctions.NoBadgeUntil(person.Sanctions(), person.Months),
        };

    /// <summary>Checks whether the person was removed from office too recently to get another.</summary>
    internal static bool WasRecentlyRemoved(DateOnly on, BarFacts person) =>
        on <= Sanctions.NoPostUntil(person.Sanctions(), person.Months);

    private static bool IsSuspended(Purpose purpose, BarFacts person) =>
        person.Member() is { } record && IsSuspended(purpose, RollMember.From(record));

    /// <summary>
    /// A prosecuted committee member stays in Party activity (22-QĐ/TW, art. 28.2), so may still sponsor.
    /// </summary>
    internal static bool IsSuspended(Purpose purpose, RollMember member) =>
        member.Suspended || member.Prosecuted && purpose != Purpose.Sponsorship;

    /// <summary>Returns what the person's membership lacks, as one of <see cref="Causes"/>; null: nothing.</summary>
    /// <param name="member">null: the person does not belong to the organisation that day</param>
    internal static string? CauseAgainst(Purpose purpose, RollMember? member, DateOnly on)
    {
        if (purpose is not (Purpose.Election or Purpose.Seat or Purpose.Sponsorship))
            return null;
        if (member is null || !MemberStates.IsMember(member.State) || member.TemporaryHere)
            return purpose == Purpose.Seat ? Causes.NotAMember : Causes.NotOfOrganisation;
        if (member.State == MemberStates.Probationary)
            return Causes.Probationary;
        return purpose == Purpose.Election && !HasRightToVote(member, on) ? Causes.NotRecognisedYet : null;
    }

    /// <summary>Checks what a roll can tell: the membership and a suspension.</summary>
    internal static bool IsEligibleByRoll(Purpose purpose, RollMember? member, DateOnly on) =>
        member is not null && CauseAgainst(purpose, member, on) is null && !IsSuspended(purpose, member);

    private static bool HasRightToVote(RollMember member, DateOnly on) => member.VotingFrom <= on;

    /// <summary>
    /// Returns why a member is not rated, as one of <see cref="NotRatedGrounds"/>; null: they are rated.
    /// </summary>
    /// <param name="months">the value of <see cref="MonthsBeforeRating"/></param>
    public static string? WhyNotRated(MemberRecord member, DateOnly on, int months) =>
        WhyNotRated(member) ?? (member.JoinDate?.AddMonths(months) > on ? NotRatedGrounds.New : null);

    /// <summary>Returns why a member is not rated, but ignores how recently they joined.</summary>
    public static string? WhyNotRated(MemberRecord member) =>
        member switch
        {
            { IsMember: false } => NotRatedGrounds.Gone,
            { Exempt: true } => NotRatedGrounds.Exempt,
            { Suspended: true } => NotRatedGrounds.Suspended,
            _ => null,
        };

    /// <summary>
    /// Returns why a member is not in the base of a cell's vote, as one of <see cref="ExclusionReasons"/>.
    /// </summary>
    internal static string? WhyNotCountedInCell(
        RollMember member,
        WhoCounts rule,
        DateOnly on,
        Attendance attendance,
        bool absent,
        PersonId? concerned
    ) =>
        member switch
        {
            { TemporaryHere: true } => ExclusionReasons.TemporaryHere,
            { State: MemberStates.Probationary } => ExclusionReasons.Probationary,
            { State: not MemberStates.Official } => ExclusionReasons.NotAMember,
            _ when member.Person == concerned && !rule.WithPersonConcerned => ExclusionReasons.PersonConcerned,
            _ when rule.OnlyWithRightToVote && !HasRightToVote(member, on) => ExclusionReasons.NotYetVoting,
            { Suspended: true } when rule.WithoutSuspended => ExclusionReasons.Suspended,
            { Prosecuted: true } when rule.WithoutProsecuted => ExclusionReasons.Suspended,
            { TemporaryElsewhere: true } when rule.WithoutElsewhere || rule.WithoutElsewhereAndAbsent && absent =>
                ExclusionReasons.TemporaryElsewhere,
            { Exempt: true } when rule.WithoutExemptAndAbsent && absent => ExclusionReasons.ExemptAndAbsent,
            _ when rule.WithoutExcused && absent && attendance.Excused.Contains(member.Person) =>
                ExclusionReasons.Excused,
            _ when rule.WithoutAbsentDelegates && absent && attendance.IsOfDelegates => ExclusionReasons.AbsentDelegate,
            _ => null,
        };

    /// <summary>The same for a committee's vote.</summary>
    internal static string? WhyNotCountedInCommittee(
        RollMember member,
        WhoCounts rule,
        bool absent,
        PersonId? concerned
    ) =>
        member switch
        {
            { Suspended: true } when rule.WithoutSuspended => ExclusionReasons.Suspended,
            _ when member.Person == concerned && !rule.WithPersonConcerned => ExclusionReasons.PersonConcerned,
            { TemporaryElsewhere: true } when rule.WithoutElsewhereAndAbsent && absent =>
                ExclusionReasons.TemporaryElsewhere,
            _ => null,
        };
}

/// <summary>Why a member is not rated. Workflows and the register's records use these ids.</summary>
public static class NotRatedGrounds
{
    public const string Exempt = "exempt",
        Suspended = "suspended",
        New = "new",
        Gone = "gone";
}
