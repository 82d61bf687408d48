using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>
/// What the register says of a person. The dates are kept apart on purpose: Party age runs from <see cref="DecisionDate"/>, probation from
/// <see cref="JoinDate"/> (the ceremony), official membership from <see cref="ProbationEnd"/> whatever the date of the decision, and the right to
/// vote from <see cref="VotingFrom"/> (the signing of the recognition).
/// </summary>
/// <param name="Sex">male or female.</param>
/// <param name="Ethnicity">An id of <see cref="Ethnicities"/>, or the spelling an import brought.</param>
/// <param name="State">One of <see cref="MemberStates"/>.</param>
/// <param name="Cell">The one cell that counts the person; for an applicant, the cell that considers the application.</param>
/// <param name="MemberNumber">Số lý lịch, from the province's block.</param>
/// <param name="TemporaryElsewhere">Counted here, active in another cell for a time; not in the base of votes here.</param>
/// <param name="TemporaryHere">Active here for a time, counted elsewhere; never votes here.</param>
/// <param name="Exempt">Excused from Party life; in the base of a vote only when present.</param>
/// <param name="Suspended">Party life suspended; not in the base of votes.</param>
/// <param name="BirthKnown">How much of <paramref name="BirthDate"/> is known. An unknown day or month is stored as 1.</param>
/// <param name="CommitteeSuspended">Suspended from the committee alone; still a member of the cell like any other.</param>
/// <param name="Place">The place outside the province to which the member has moved, or where they are temporarily active.</param>
/// <param name="JoinKnown">How much of <paramref name="JoinDate"/> is known.</param>
/// <param name="Host">The cell of the province in which a member is temporarily active, once it has received them.</param>
/// <param name="Details">Other data that the office keeps: phone, address, occupation and so on.</param>
public sealed record MemberRecord(
    PersonId Id,
    string Name,
    DateOnly? BirthDate,
    string Sex,
    string Ethnicity,
    string State,
    OrganisationId Cell,
    DateOnly? JoinDate = null,
    DateOnly? DecisionDate = null,
    DateOnly? ProbationEnd = null,
    DateOnly? OfficialDate = null,
    DateOnly? VotingFrom = null,
    string? MemberNumber = null,
    PersonId? Helper = null,
    bool TemporaryElsewhere = false,
    bool TemporaryHere = false,
    bool Exempt = false,
    bool Suspended = false,
    bool TransferPending = false,
    bool Overseas = false,
    string? AdmissionDecisionNo = null,
    string? RecognitionDecisionNo = null,
    string? ExitDecisionNo = null,
    KnownPart BirthKnown = KnownPart.Day,
    KnownPart JoinKnown = KnownPart.Day,
    bool CommitteeSuspended = false,
    string? Place = null,
    OrganisationId? Host = null,
    DetailValues Details = default
)
{
    /// <summary>JSON is read much faster through the properties than through the long constructor.</summary>
    [JsonConstructor]
    private MemberRecord()
        : this(default, null!, null, null!, null!, null!, default) { }

    /// <summary>The date of birth as far as it is known; printed "1961" or "4/1988".</summary>
    [JsonIgnore]
    public KnownDay? Born => BirthDate is { } first ? new KnownDay(first, BirthKnown) : null;

    /// <summary>The day of the ceremony as far as it is known.</summary>
    [JsonIgnore]
    public KnownDay? Joined => JoinDate is { } first ? new KnownDay(first, JoinKnown) : null;

    /// <summary>The member's marks, as ids of <see cref="MemberMark"/>.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Marks => [.. MemberMark.All.Where(mark => mark.IsOn(this)).Select(mark => mark.Id)];

    public bool IsMember => MemberStates.IsMember(State);

    /// <summary>The member as a cell lists them: a guest in their host cell. Null if they are not on its list.</summary>
    public MemberRecord? ListedIn(OrganisationId cell)
    {
        if (!IsMember)
            return null;
        // the member's own cell may have merged into the host
        if (cell == Cell)
            return Host == Cell ? this with { TemporaryElsewhere = false } : this;
        return TemporaryElsewhere && cell == Host
            ? this with
            {
                TemporaryElsewhere = false,
                TemporaryHere = true,
            }
            : null;
    }

    /// <summary>Whether the person has the right to vote on that day: official, recognised by a signed decision, not suspended.</summary>
    public bool MayVote(DateOnly on) =>
        State == MemberStates.Official && !Suspended && !TemporaryHere && VotingFrom is { } from && from <= on;
}
