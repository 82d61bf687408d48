using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>
/// A change that a case makes to the register: to a person's own row (<see cref="MemberEffect"/>), to posts, seats and organisations
/// (<see cref="TreeEffect"/>), or to their records (<see cref="RecordEffect"/>). It is serialised into the case's event, so its stored
/// names must never change.
/// </summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(PersonBecameApplicant), "person-became-applicant")]
[JsonDerivedType(typeof(DetailsCorrected), "details-corrected")]
[JsonDerivedType(typeof(ReturnedToSympathiser), "returned-to-sympathiser")]
[JsonDerivedType(typeof(AdmissionDecided), "admission-decided")]
[JsonDerivedType(typeof(AdmissionDecisionLapsed), "admission-decision-lapsed")]
[JsonDerivedType(typeof(BecameProbationary), "became-probationary")]
[JsonDerivedType(typeof(MemberRecordMade), "member-record-made")]
[JsonDerivedType(typeof(DetailsNoted), "details-noted")]
[JsonDerivedType(typeof(BecameOfficial), "became-official")]
[JsonDerivedType(typeof(StruckOffProbationary), "struck-off-probationary")]
[JsonDerivedType(typeof(HelperAssigned), "helper-assigned")]
[JsonDerivedType(typeof(MovedToCell), "moved-to-cell")]
[JsonDerivedType(typeof(MembershipEnded), "membership-ended")]
[JsonDerivedType(typeof(Marked), "marked")]
[JsonDerivedType(typeof(Unmarked), "unmarked")]
[JsonDerivedType(typeof(MovedOut), "moved-out")]
[JsonDerivedType(typeof(MovedIn), "moved-in")]
[JsonDerivedType(typeof(MembershipRestored), "membership-restored")]
[JsonDerivedType(typeof(PostGiven), "post-given")]
[JsonDerivedType(typeof(PostEnded), "post-ended")]
[JsonDerivedType(typeof(SeatsSet), "seats-set")]
[JsonDerivedType(typeof(OrganisationFounded), "organisation-founded")]
[JsonDerivedType(typeof(OrganisationChanged), "organisation-changed")]
[JsonDerivedType(typeof(OrganisationDissolved), "organisation-dissolved")]
[JsonDerivedType(typeof(Recorded), "recorded")]
[JsonDerivedType(typeof(RecordChanged), "record-changed")]
public abstract record RegisterEffect
{
    private protected RegisterEffect() { }

    /// <summary>The day from which the change applies. Effects without a date property of their own read it from <c>from</c>.</summary>
    [JsonIgnore]
    public abstract DateOnly From { get; init; }

    /// <summary>The person whom the change is about; null: the case's subject.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PersonId? Of { get; init; }
}

/// <summary>
/// A change to a person's row. Each effect refuses a record whose state does not allow the change. Use
/// <see cref="FindRefusal"/> to check first.
/// </summary>
public abstract record MemberEffect : RegisterEffect
{
    private protected MemberEffect() { }

    /// <summary>The last day on which the change applies; null: until another change.</summary>
    [JsonIgnore]
    public virtual DateOnly? Last => null;

    /// <summary>How many members the cell gains or loses.</summary>
    [JsonIgnore]
    public virtual int Headcount => 0;

    /// <summary>Returns why the change may not apply to the record. Null means that it may.</summary>
    public abstract string? FindRefusal(MemberRecord record);

    /// <summary>The record after the change. Refuses what <see cref="FindRefusal"/> refuses.</summary>
    public MemberRecord Apply(MemberRecord record) =>
        FindRefusal(record) is { } reason ? throw new InvalidOperationException(reason) : ApplyUnchecked(record);

    /// <summary>
    /// Applies the change to the record of a later period. A period whose state no longer allows the change stays as it
    /// is, for
    /// example when an end of membership was entered before an earlier-dated recognition.
    /// </summary>
    /// <param name="before">the record on the day of the change, before the change was applied</param>
    internal MemberRecord ApplyToLaterPeriod(MemberRecord record, MemberRecord before) =>
        FindRefusal(record) is null && AppliesToLaterPeriod(record, before) ? ApplyUnchecked(record) : record;

    /// <summary>
    /// Checks whether the change also applies to a later period. A move that is entered late does not undo a later
    /// move.
    /// </summary>
    private protected virtual bool AppliesToLaterPeriod(MemberRecord later, MemberRecord before) => true;

    private protected abstract MemberRecord ApplyUnchecked(MemberRecord record);

    private protected static string? RefuseUnless(bool allowed, MemberRecord record, string action) =>
        allowed
            ? null
            : $"{record.Name}: {action} không thực hiện được khi đang là “{MemberStates.UnrestrictedLabelOf(record.State).Vi}”.";
}

/// <summary>An admission was opened: the person is an applicant of the cell. Their details are copied from the first form.</summary>
public sealed record PersonBecameApplicant(
    [property: JsonRequired] DateOnly From,
    [property: JsonRequired] OrganisationId Cell,
    string? Name = null,
    DateOnly? BirthDate = null,
    string? Sex = null,
    string? Ethnicity = null
) : MemberEffect
{
    public override string? FindRefusal(MemberRecord record) =>
        RefuseUnless(!record.IsMember && record.State != MemberStates.Deceased, record, "lập hồ sơ xin vào Đảng");

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            State = MemberStates.Applicant,
            Cell = Cell,
            Name = Name ?? record.Name,
            BirthDate = BirthDate ?? record.BirthDate,
            BirthKnown = BirthDate is null ? record.BirthKnown : KnownPart.Day,
            Sex = Sex ?? record.Sex,
            Ethnicity = Ethnicity ?? record.Ethnicity,
        };
}

/// <summary>
/// The case ended without admission: refused, stopped or withdrawn. The person stays on the list of sympathisers, or is taken off it.
/// </summary>
/// <param name="NextList"><c>keep</c> (the default) or <c>remove</c>.</param>
public sealed record ReturnedToSympathiser([property: JsonRequired] DateOnly From, string? NextList = null)
    : MemberEffect
{
    public override string? FindRefusal(MemberRecord record) =>
        NextList is not (null or "keep" or "remove")
            ? $"“{NextList}” không phải là một cách trả lời; hãy chọn keep hoặc remove."
            : RefuseUnless(
                record.State is MemberStates.Applicant or MemberStates.Sympathiser,
                record,
                "đưa về danh sách cảm tình Đảng"
            );

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            State = NextList == "remove" ? MemberStates.Out : MemberStates.Sympathiser,
            DecisionDate = null,
            AdmissionDecisionNo = null,
            Helper = null,
        };
}

/// <summary>The decision to admit is signed. Party age will run from its date; the person is not yet counted.</summary>
public sealed record AdmissionDecided(
    [property: JsonRequired] string DecisionNo,
    [property: JsonRequired] DateOnly DecisionDate
) : MemberEffect
{
    [JsonIgnore]
    public override DateOnly From
    {
        get => DecisionDate;
        init => DecisionDate = value;
    }

    public override string? FindRefusal(MemberRecord record) =>
        RefuseUnless(record.State == MemberStates.Applicant, record, "ghi quyết định kết nạp");

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            DecisionDate = DecisionDate,
            AdmissionDecisionNo = DecisionNo,
        };
}

/// <summary>The ceremony came too late and consent was refused: the signed decision lapses, its number is never used again.</summary>
public sealed record AdmissionDecisionLapsed([property: JsonRequired] DateOnly From) : MemberEffect
{
    public override string? FindRefusal(MemberRecord record) =>
        RefuseUnless(record.State == MemberStates.Applicant, record, "hủy hiệu lực quyết định kết nạp");

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            DecisionDate = null,
            AdmissionDecisionNo = null,
        };
}

/// <summary>
/// The ceremony was held. From that day the person is a probationary member and is counted in the cell.
/// </summary>
public sealed record BecameProbationary(
    [property: JsonRequired] DateOnly JoinDate,
    [property: JsonRequired] DateOnly ProbationEnd,
    [property: JsonRequired] OrganisationId Cell
) : MemberEffect
{
    [JsonIgnore]
    public override DateOnly From
    {
        get => JoinDate;
        init => JoinDate = value;
    }

    [JsonIgnore]
    public override int Headcount => 1;

    public override string? FindRefusal(MemberRecord record) =>
        RefuseUnless(record.State == MemberStates.Applicant, record, "vào danh sách đảng viên dự bị");

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            State = MemberStates.Probationary,
            JoinDate = JoinDate,
            JoinKnown = KnownPart.Day,
            ProbationEnd = ProbationEnd,
            Cell = Cell,
            OfficialDate = null,
            VotingFrom = null,
        };
}

/// <summary>The personal history and member record were created, and a member number was assigned.</summary>
public sealed record MemberRecordMade(
    [property: JsonRequired] string MemberNumber,
    [property: JsonRequired] DateOnly RecordDate
) : MemberEffect
{
    [JsonIgnore]
    public override DateOnly From
    {
        get => RecordDate;
        init => RecordDate = value;
    }

    public override string? FindRefusal(MemberRecord record) =>
        RefuseUnless(record.IsMember, record, "lập phiếu đảng viên");

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            MemberNumber = MemberNumber,
        };
}

/// <summary>Recognised: a full member as of the day probation ended, with the right to vote from the day the decision was signed.</summary>
public sealed record BecameOfficial(
    [property: JsonRequired] DateOnly OfficialDate,
    [property: JsonRequired] DateOnly VotingFrom,
    [property: JsonRequired] string DecisionNo
) : MemberEffect
{
    [JsonIgnore]
    public override DateOnly From
    {
        get => OfficialDate;
        init => OfficialDate = value;
    }

    public override string? FindRefusal(MemberRecord record) =>
        RefuseUnless(record.State == MemberStates.Probationary, record, "công nhận đảng viên chính thức");

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            State = MemberStates.Official,
            OfficialDate = OfficialDate,
            VotingFrom = VotingFrom < OfficialDate ? OfficialDate : VotingFrom,
            RecognitionDecisionNo = DecisionNo,
        };
}

/// <summary>The probationer's name was struck off; the cell counts one member fewer.</summary>
public sealed record StruckOffProbationary(
    [property: JsonRequired] DateOnly From,
    [property: JsonRequired] string DecisionNo
) : MemberEffect
{
    [JsonIgnore]
    public override int Headcount => -1;

    public override string? FindRefusal(MemberRecord record) =>
        RefuseUnless(record.State == MemberStates.Probationary, record, "xóa tên đảng viên dự bị");

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            State = MemberStates.StruckOffProbationary,
            ExitDecisionNo = DecisionNo,
        };
}

/// <summary>A mentor was assigned to the applicant or probationer.</summary>
public sealed record HelperAssigned([property: JsonRequired] PersonId Helper, [property: JsonRequired] DateOnly From)
    : MemberEffect
{
    public override string? FindRefusal(MemberRecord record) =>
        record.Id == Helper
            ? $"{record.Name} không thể tự giúp đỡ mình."
            : RefuseUnless(
                record.State is MemberStates.Sympathiser or MemberStates.Applicant or MemberStates.Probationary,
                record,
                "phân công người giúp đỡ"
            );

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) => record with { Helper = Helper };
}

/// <summary>The person now belongs to another cell; clocks and dates are unchanged.</summary>
public sealed record MovedToCell([property: JsonRequired] OrganisationId Cell, [property: JsonRequired] DateOnly From)
    : MemberEffect
{
    public override string? FindRefusal(MemberRecord record) =>
        RefuseUnless(!MemberStates.HasEnded(record.State), record, "chuyển sinh hoạt");

    private protected override bool AppliesToLaterPeriod(MemberRecord later, MemberRecord before) =>
        later.Cell == before.Cell;

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            Cell = Cell,
            TransferPending = false,
        };
}

/// <summary>Membership ended another way: struck off, left, expelled, deceased, or the admission cancelled.</summary>
public sealed record MembershipEnded(
    [property: JsonRequired] string State,
    [property: JsonRequired] DateOnly From,
    string? DecisionNo = null
) : MemberEffect
{
    [JsonIgnore]
    public override int Headcount => -1;

    public override string? FindRefusal(MemberRecord record) =>
        MemberStates.HasEnded(State) && State != MemberStates.StruckOffProbationary
            ? RefuseUnless(record.IsMember, record, "đưa ra khỏi danh sách đảng viên")
            : $"“{State}” không phải là một cách ra khỏi danh sách đảng viên.";

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            State = State,
            ExitDecisionNo = DecisionNo,
        };
}
