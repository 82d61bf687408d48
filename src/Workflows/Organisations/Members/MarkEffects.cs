using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>A temporary status beside a member's state.</summary>
public sealed record MemberMark(
    string Id,
    Text Name,
    Func<MemberRecord, bool> IsOn,
    Func<MemberRecord, bool, MemberRecord> Set
)
{
    public static readonly ImmutableArray<MemberMark> All =
    [
        new(
            "suspended",
            new("Đình chỉ sinh hoạt đảng", "Suspended from Party activities"),
            record => record.Suspended,
            (record, on) => record with { Suspended = on }
        ),
        new(
            "committee-suspended",
            new("Đình chỉ sinh hoạt cấp ủy", "Suspended from the committee"),
            record => record.CommitteeSuspended,
            (record, on) => record with { CommitteeSuspended = on }
        ),
        new(
            "exempt",
            new("Miễn công tác và sinh hoạt đảng", "Exempt from Party activities"),
            record => record.Exempt,
            (record, on) => record with { Exempt = on }
        ),
        new(
            "temporary-elsewhere",
            new("Sinh hoạt tạm thời nơi khác", "Temporarily transferred out"),
            record => record.TemporaryElsewhere,
            (record, on) => record with { TemporaryElsewhere = on, Host = on ? record.Host : null }
        ),
        new(
            "temporary-here",
            new("Sinh hoạt tạm thời tại đây", "Temporarily transferred in"),
            record => record.TemporaryHere,
            (record, on) => record with { TemporaryHere = on }
        ),
        new(
            "transfer-pending",
            new("Đang làm thủ tục chuyển sinh hoạt", "Transfer in progress"),
            record => record.TransferPending,
            (record, on) => record with { TransferPending = on }
        ),
    ];

    public static MemberMark? Find(string id) => All.FirstOrDefault(mark => mark.Id == id);
}

/// <summary>Sets a mark on a member from a given date. If a last day is given, the mark ends automatically.</summary>
/// <param name="Host">the cell that lists a member on temporary transfer as its guest</param>
public sealed record Marked(
    [property: JsonRequired] string Mark,
    [property: JsonRequired] DateOnly From,
    DateOnly? Until = null,
    string? Place = null,
    OrganisationId? Host = null
) : MemberEffect
{
    [JsonIgnore]
    public override DateOnly? Last => Until;

    public override string? FindRefusal(MemberRecord record) =>
        MemberMark.Find(Mark) is null
            ? $"Không có tình trạng “{Mark}”."
            : RefuseUnless(record.IsMember, record, "ghi tình trạng kèm theo");

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        MemberMark.Find(Mark)!.Set(record, true) with
        {
            Place = Place ?? record.Place,
            Host = Host ?? record.Host,
        };
}

public sealed record Unmarked([property: JsonRequired] string Mark, [property: JsonRequired] DateOnly From)
    : MemberEffect
{
    public override string? FindRefusal(MemberRecord record) =>
        MemberMark.Find(Mark) is null
            ? $"Không có tình trạng “{Mark}”."
            : RefuseUnless(record.IsMember, record, "bỏ tình trạng kèm theo");

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        MemberMark.Find(Mark)!.Set(record, false) with
        {
            Place = null,
        };
}

/// <summary>The member is counted outside the province from that day on. The row is kept, because the member may come back.</summary>
public sealed record MovedOut([property: JsonRequired] DateOnly From, string? Place = null) : MemberEffect
{
    [JsonIgnore]
    public override int Headcount => -1;

    public override string? FindRefusal(MemberRecord record) =>
        record.IsMember ? null : $"{record.Name} không còn là đảng viên vào ngày đó.";

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            State = MemberStates.Elsewhere,
            Place = Place,
            TransferPending = false,
        };
}

/// <summary>
/// A member arrives from outside the province, and the cell counts them from that day on. A returning member keeps their earlier data. For
/// a newcomer, the dates must be given.
/// </summary>
/// <param name="ProbationEnd">for a probationary member</param>
/// <param name="OfficialDate">for a full member, who votes from <paramref name="VotingFrom"/>, or else from this day</param>
public sealed record MovedIn(
    [property: JsonRequired] OrganisationId Cell,
    [property: JsonRequired] DateOnly From,
    string? Name = null,
    DateOnly? BirthDate = null,
    string? Sex = null,
    string? Ethnicity = null,
    DateOnly? DecisionDate = null,
    DateOnly? JoinDate = null,
    DateOnly? ProbationEnd = null,
    DateOnly? OfficialDate = null,
    DateOnly? VotingFrom = null,
    string? MemberNumber = null
) : MemberEffect
{
    [JsonIgnore]
    public override int Headcount => 1;

    public override string? FindRefusal(MemberRecord record) =>
        RefuseUnless(
            record.State == MemberStates.Elsewhere
                || JoinDate is not null && record.State is MemberStates.Sympathiser or MemberStates.Out,
            record,
            "tiếp nhận từ nơi khác"
        );

    private protected override MemberRecord ApplyUnchecked(MemberRecord record)
    {
        var known = record with
        {
            Name = Name ?? record.Name,
            BirthDate = BirthDate ?? record.BirthDate,
            Sex = Sex ?? record.Sex,
            Ethnicity = Ethnicity ?? record.Ethnicity,
            DecisionDate = DecisionDate ?? record.DecisionDate,
            JoinDate = JoinDate ?? record.JoinDate,
            ProbationEnd = ProbationEnd ?? record.ProbationEnd,
            OfficialDate = OfficialDate ?? record.OfficialDate,
            VotingFrom = VotingFrom ?? OfficialDate ?? record.VotingFrom,
            MemberNumber = MemberNumber ?? record.MemberNumber,
            Cell = Cell,
            Place = null,
        };
        return known with { State = MembershipRestored.StateOf(known) };
    }
}

/// <summary>The end of the membership was annulled: it continues from that day with its dates, as if it had never ended.</summary>
/// <param name="VotingFrom">the day from which the member votes again, if a decision sets one; null: unchanged</param>
public sealed record MembershipRestored([property: JsonRequired] DateOnly From, DateOnly? VotingFrom = null)
    : MemberEffect
{
    [JsonIgnore]
    public override int Headcount => 1;

    public override string? FindRefusal(MemberRecord record) =>
        RefuseUnless(
            MemberStates.HasEnded(record.State) && record.State != MemberStates.Deceased,
            record,
            "khôi phục đảng tịch"
        );

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            State = StateOf(record),
            ExitDecisionNo = null,
            VotingFrom = record.VotingFrom is null ? null : VotingFrom ?? record.VotingFrom,
        };

    /// <summary>Derives the member's state from the dates in the record.</summary>
    internal static string StateOf(MemberRecord record) =>
        record.OfficialDate is null && record.VotingFrom is null ? MemberStates.Probationary : MemberStates.Official;
}
