using System.Collections.Frozen;

namespace Procedures.Votes;

/// <summary>The attendance states of a person on the roll, as stored ids and as words on screen.</summary>
public static class RollStates
{
    public const string Present = "present",
        Excused = "excused",
        Absent = "absent",
        Exempt = "exempt",
        Elsewhere = "elsewhere",
        Suspended = "suspended";

    private static readonly FrozenDictionary<string, Text> Words = new Dictionary<string, Text>
    {
        [Present] = new("Có mặt", "Present"),
        [Excused] = new("Vắng có lý do", "Excused absence"),
        [Absent] = new("Vắng không lý do", "Unexcused absence"),
        [Exempt] = new("Được miễn", "Exempt"),
        [Elsewhere] = new("Ở nơi khác", "Elsewhere"),
        [Suspended] = new("Đình chỉ", "Suspended"),
    }.ToFrozenDictionary();

    /// <summary>In the order in which a form offers them.</summary>
    public static readonly ImmutableArray<string> All = [Present, Excused, Absent, Exempt, Elsewhere, Suspended];

    /// <summary>The states that come from the register.</summary>
    public static readonly ImmutableArray<string> Known = [Exempt, Elsewhere, Suspended];

    public static Text Describe(string state) => Words[state];

    /// <summary>
    /// Returns the state that the register already knows, for a member who is not expected to come. Null: somebody has to enter the state.
    /// </summary>
    public static string? KnownOf(RollMember member) =>
        member switch
        {
            { Suspended: true } => Suspended,
            { TemporaryElsewhere: true } => Elsewhere,
            { Exempt: true } => Exempt,
            _ => null,
        };
}

/// <summary>A member on the roll, with their attendance.</summary>
/// <param name="State">an id of <see cref="RollStates"/></param>
/// <param name="Missed">meetings in a row at which the member was expected and did not come, this one included</param>
public sealed record RollRow(RollMember Member, string State, int Missed = 0);

/// <summary>Who came to a meeting and who did not: one row for everybody whom the register had on that day.</summary>
public sealed record MeetingRoll(ImmutableArray<RollRow> Rows)
{
    /// <summary>Everybody who came, those without a vote too.</summary>
    public int Attended => Count(RollStates.Present);

    /// <summary>Everybody who was expected: the exempt, those elsewhere and the suspended only when they came.</summary>
    public int Due => Attended + Excused + Absent;
    public int Excused => Count(RollStates.Excused);
    public int Absent => Count(RollStates.Absent);

    /// <summary>The attendance rate, from 0 to 1. It is not rounded.</summary>
    public decimal Share => Due == 0 ? 0 : (decimal)Attended / Due;

    /// <summary>The most meetings in a row that one member has missed.</summary>
    public int LongestAbsence => Rows.Select(row => row.Missed).DefaultIfEmpty().Max();

    public Attendance Attendance => new([.. ListMembers(RollStates.Present)], [.. ListMembers(RollStates.Excused)]);

    /// <summary>Sets how many meetings in a row each member has missed. The count of a member who was not expected stays the same.</summary>
    /// <param name="before">the counts after the previous meeting; a member who is not listed had missed none</param>
    public MeetingRoll WithMissedCounts(IReadOnlyDictionary<PersonId, int> before) =>
        new([
            .. Rows.Select(row =>
                row with
                {
                    Missed = row.State switch
                    {
                        RollStates.Present => 0,
                        RollStates.Excused or RollStates.Absent => before.GetValueOrDefault(row.Member.Person) + 1,
                        _ => before.GetValueOrDefault(row.Member.Person),
                    },
                }
            ),
        ]);

    private IEnumerable<PersonId> ListMembers(string state) =>
        Rows.Where(row => row.State == state).Select(row => row.Member.Person);

    private int Count(string state) => Rows.Count(row => row.State == state);
}
