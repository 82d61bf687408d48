using System.Collections.Frozen;
using System.Text.Json.Serialization;
using Procedures.Organisations;

namespace Procedures.Votes;

/// <summary>A member of a cell or body as recorded in the register on the day of the meeting.</summary>
/// <param name="State">"official" or "probationary"; any other state does not vote</param>
/// <param name="VotingFrom">
/// first day of the right to vote (the signing of the recognition), which is separate from the date of official
/// membership
/// </param>
/// <param name="TemporaryElsewhere">in temporary Party activity at another place</param>
/// <param name="Exempt">exempted from work and activity</param>
/// <param name="Suspended">Party activity suspended</param>
/// <param name="AwayOnBusiness">absent on duty: stays in the base</param>
public sealed record RollMember(
    PersonId Person,
    string Name,
    string State,
    DateOnly? VotingFrom,
    bool TemporaryElsewhere,
    bool Exempt,
    bool Suspended,
    bool AwayOnBusiness
)
{
    /// <summary>Adds the guests of a cell that has merged into this one. The register still names their first host.</summary>
    /// <remarks>A guest whose own cell has merged too is at home, and no longer away.</remarks>
    public static ImmutableArray<RollMember> WithGuestsOf(
        ImmutableArray<RollMember> roll,
        ImmutableArray<RollMember> former
    )
    {
        var guests = former.Where(member => member.TemporaryHere).ToArray();
        var listed = roll.Select(member =>
            guests.Any(guest => guest.Person == member.Person) ? member with { TemporaryElsewhere = false } : member
        );
        return [.. listed.UnionBy(guests, member => member.Person)];
    }

    /// <summary>
    /// The member is in temporary Party activity here. They are on the roll of a meeting, but vote in their own organisation.
    /// </summary>
    public bool TemporaryHere { get; init; }

    /// <summary>The member can get email. A member who cannot is invited on paper.</summary>
    public bool HasMail { get; init; }

    /// <summary>
    /// The member is under criminal investigation. The register records this as a suspension from the committee only.
    /// Such a suspension has no other ground.
    /// </summary>
    internal bool Prosecuted { get; init; }

    /// <summary>Creates a roll member from the register's record.</summary>
    public static RollMember From(MemberRecord record) =>
        new(
            record.Id,
            record.Name,
            record.State,
            record.VotingFrom,
            record.TemporaryElsewhere,
            record.Exempt,
            record.Suspended,
            AwayOnBusiness: false
        )
        {
            TemporaryHere = record.TemporaryHere,
            Prosecuted = record.CommitteeSuspended,
        };

    /// <summary>Creates the holder of a seat, without what the register says of them.</summary>
    internal static RollMember From(BodyMember seat) =>
        new(
            seat.Person,
            seat.Name,
            MemberStates.Official,
            VotingFrom: null,
            TemporaryElsewhere: false,
            Exempt: false,
            Suspended: false,
            AwayOnBusiness: false
        )
        {
            HasMail = true,
        };

    /// <summary>Adds what the register says of a seat's holder. A suspension from the committee alone is enough here.</summary>
    internal RollMember WithMarksOf(MemberRecord? record) =>
        this with
        {
            Suspended = record is { Suspended: true } or { CommitteeSuspended: true },
            TemporaryElsewhere = record is { TemporaryElsewhere: true },
        };
}

/// <summary>A member who is in the base of a vote.</summary>
public sealed record VoteBaseMember(PersonId Member, string Name)
{
    /// <summary>Why the member counts only because they came; null: they count anyway.</summary>
    [JsonIgnore]
    public Text? Reason { get; init; }
}

/// <summary>Somebody on the roll who is not in the base, and why (an id of <see cref="ExclusionReasons"/>).</summary>
public sealed record ExcludedMember(PersonId Member, string Name, string Reason);

/// <summary>
/// The members from whom a share of votes is calculated. A rule says who they are (<see cref="WhoCounts"/>).
/// A vote keeps the base that was recorded with it, even if the register is corrected later.
/// </summary>
public sealed record VoteBase(ImmutableArray<VoteBaseMember> Counted, ImmutableArray<ExcludedMember> Excluded)
{
    /// <summary>True for a committee or standing committee: its members are "ủy viên", and written opinions are allowed.</summary>
    public bool Committee { get; init; }

    [JsonIgnore]
    public int Size => Counted.Length;

    /// <summary>Somebody counts only if they come, so a sheet without a roll must ask who came.</summary>
    internal bool DependsOnWhoCame { get; private init; }

    /// <summary>
    /// Returns the base of a cell on the day of its meeting. A member who is away on business counts. Probationary members and members who
    /// are here only temporarily never count.
    /// </summary>
    /// <param name="concerned">whom the case is about</param>
    public static VoteBase ForCell(
        WhoCounts rule,
        IEnumerable<RollMember> roll,
        DateOnly on,
        Attendance attendance,
        PersonId? concerned = null
    ) =>
        Compute(roll, attendance, (member, absent) =>
            Eligibility.WhyNotCountedInCell(member, rule, on, attendance, absent, concerned)
        );

    /// <param name="reasonFor">why a member is left out when absent (true) or present (false); null: the member counts</param>
    private static VoteBase Compute(
        IEnumerable<RollMember> roll,
        Attendance attendance,
        Func<RollMember, bool, string?> reasonFor
    )
    {
        var counted = ImmutableArray.CreateBuilder<VoteBaseMember>();
        var excluded = ImmutableArray.CreateBuilder<ExcludedMember>();
        var dependsOnWhoCame = false;
        foreach (var member in roll)
        {
            var ifAbsent = reasonFor(member, true);
            var ifPresent = reasonFor(member, false);
            dependsOnWhoCame |= ifAbsent != ifPresent;
            var reason = attendance.CameAtAnyTime(member.Person) ? ifPresent : ifAbsent;
            if (reason is not null)
                excluded.Add(new(member.Person, member.Name, reason));
            else
                counted.Add(
                    new(member.Person, member.Name) { Reason = ExclusionReasons.WhyCountedWhenPresent(ifAbsent) }
                );
        }
        return new(counted.ToImmutable(), excluded.ToImmutable()) { DependsOnWhoCame = dependsOnWhoCame };
    }

    /// <summary>
    /// Checks whether the current register gives another base than the vote used, because a move or a recognition was entered later.
    /// </summary>
    /// <param name="counted">the members who were in the vote's base</param>
    /// <param name="excluded">who was left out then, for whatever reason</param>
    public static bool HasChanged(
        WhoCounts rule,
        IReadOnlyCollection<PersonId> counted,
        IReadOnlyCollection<PersonId> excluded,
        IEnumerable<RollMember> roll,
        DateOnly on
    ) =>
        !ForCell(rule, roll, on, Attendance.From(counted))
            .Counted.Select(member => member.Member)
            .Except(excluded)
            .ToHashSet()
            .SetEquals(counted);

    /// <summary>The base of a committee while nobody knows who came.</summary>
    /// <param name="concerned">whom the case is about</param>
    public static VoteBase ForCommittee(WhoCounts rule, IEnumerable<RollMember> members, PersonId? concerned = null) =>
        ForCommittee(rule, members, Attendance.Unknown, concerned);

    /// <summary>The base of a committee: its members, present or not, except those whom the rule leaves out.</summary>
    internal static VoteBase ForCommittee(
        WhoCounts rule,
        IEnumerable<RollMember> members,
        Attendance attendance,
        PersonId? concerned
    )
    {
        var @base = Compute(members, attendance, (member, absent) =>
            Eligibility.WhyNotCountedInCommittee(member, rule, absent, concerned)
        );
        return @base with { Committee = true };
    }

    /// <summary>Returns the members of the base who came. They are the base when the threshold says <see cref="WhoCounts.Present"/>.</summary>
    public VoteBase WhoCame(Attendance attendance) =>
        this with
        {
            Counted = [.. Counted.Where(member => attendance.Came.Contains(member.Member))],
        };

    /// <summary>Takes out those whom the chair excludes, with a reason each. People who are not in the base are ignored.</summary>
    public VoteBase Without(IEnumerable<(PersonId Member, string Reason)> exclusions)
    {
        var reasons = new Dictionary<PersonId, string>();
        foreach (var (member, reason) in exclusions)
            reasons.TryAdd(member, reason);
        return this with
        {
            Counted = [.. Counted.Where(member => !reasons.ContainsKey(member.Member))],
            Excluded =
            [
                .. Excluded,
                .. Counted
                    .Where(member => reasons.ContainsKey(member.Member))
                    .Select(member => new ExcludedMember(member.Member, member.Name, reasons[member.Member])),
            ],
        };
    }
}

/// <summary>The reasons for not being in a base, as ids on disk and words on screen.</summary>
public static class ExclusionReasons
{
    public const string Probationary = "probationary";
    public const string NotAMember = "not-a-member";
    public const string PersonConcerned = "person-concerned";
    public const string NotYetVoting = "not-yet-voting";
    public const string Suspended = "suspended";
    public const string TemporaryElsewhere = "temporary-elsewhere";
    public const string ExemptAndAbsent = "exempt-and-absent";
    public const string TemporaryHere = "temporary-here";
    public const string Excused = "excused";
    internal const string AbsentDelegate = "absent-delegate";

    private static readonly FrozenDictionary<string, (string Vi, string En)> Words = new Dictionary<
        string,
        (string, string)
    >
    {
        [Probationary] = ("đảng viên dự bị, chưa có quyền biểu quyết", "probationary member, not yet eligible to vote"),
        [NotAMember] = ("không còn là đảng viên chính thức", "not a full member"),
        [PersonConcerned] = ("là người được xét", "is the person concerned"),
        [NotYetVoting] = (
            "ngày họp chưa có quyền biểu quyết (quyết định công nhận chưa ký)",
            "not eligible to vote on the meeting date (recognition decision not yet signed)"
        ),
        [Suspended] = ("không tính theo quy định", "excluded under the rules"),
        [TemporaryElsewhere] = ("đang sinh hoạt đảng tạm thời nơi khác", "on temporary transfer elsewhere"),
        // a sheet without a roll names only those who came, so nobody may have entered the absence
        [ExemptAndAbsent] = ("được miễn công tác và sinh hoạt đảng", "exempt from Party activities"),
        [TemporaryHere] = (
            "đang sinh hoạt đảng tạm thời tại đây, biểu quyết ở chi bộ của mình",
            "temporary member, votes in their home cell"
        ),
        [Excused] = ("vắng mặt cả buổi có lý do được chấp nhận", "excused from the whole meeting"),
        [AbsentDelegate] = ("đại biểu vắng mặt suốt đại hội", "delegate absent from the whole congress"),
    }.ToFrozenDictionary();

    /// <summary>Says why somebody counts who would have been left out for this reason; null: nothing needs to be said.</summary>
    internal static Text? WhyCountedWhenPresent(string? reason) =>
        reason switch
        {
            TemporaryElsewhere => new(
                "sinh hoạt tạm thời nơi khác, có dự họp nên được tính",
                "on temporary transfer, counted because present"
            ),
            ExemptAndAbsent => new("được miễn sinh hoạt, có dự họp nên được tính", "exempt, counted because present"),
            _ => null,
        };

    /// <summary>
    /// Lists the people who were not counted, for the minutes. Suspended members appear only as a number, because readers must not learn
    /// about a person's suspension.
    /// </summary>
    public static IEnumerable<(PersonId? Member, string Name, string Reason)> ListForMinutes(
        IReadOnlyCollection<(PersonId Member, string Name, string Reason)> excluded
    )
    {
        foreach (var (member, name, reason) in excluded)
            if (reason != Suspended)
                yield return (member, name, Vi(reason));
        if (excluded.Count(entry => entry.Reason == Suspended) is > 0 and var suspended)
            yield return (null, $"{suspended} đồng chí", Vi(Suspended));
    }

    /// <summary>Every id, for a choice on a form.</summary>
    public static IReadOnlyCollection<string> All => Words.Keys;

    /// <summary>Returns the text for a reason id. A reason that was typed by hand is returned unchanged.</summary>
    public static string Vi(string reason) => Words.TryGetValue(reason, out var words) ? words.Vi : reason;

    public static string En(string reason) => Words.TryGetValue(reason, out var words) ? words.En : reason;
}
