using System.Text.Json.Serialization;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>A person of the register on the case clock's day.</summary>
/// <param name="BirthKnown">day, month or year: how much of the date of birth is known; an unknown day or month is stored as 1</param>
/// <param name="JoinKnown">the same for the join date</param>
public sealed record MemberView(
    int Id,
    string Name,
    DateOnly? BirthDate,
    string? Sex,
    string State,
    string StateName,
    OrganisationReference Cell,
    DateOnly? JoinDate,
    DateOnly? DecisionDate,
    DateOnly? ProbationEnd,
    DateOnly? OfficialDate,
    DateOnly? VotingFrom,
    string? MemberNumber,
    IReadOnlyList<PostView> Posts,
    string BirthKnown = "day",
    string JoinKnown = "day"
)
{
    /// <summary>As it is written: 25/09/1961, 4/1988 or 1961.</summary>
    [JsonIgnore]
    public string Born => FormatDate(BirthDate, BirthKnown);

    [JsonIgnore]
    public string Joined => FormatDate(JoinDate, JoinKnown);

    private static string FormatDate(DateOnly? first, string known) =>
        first is { } day ? new KnownDay(day, Enum.Parse<KnownPart>(known, ignoreCase: true)).ToString() : "";
}

/// <summary>A person's page: the record of the day, the rows behind it, and the cases about them that the viewer may see.</summary>
public sealed record MemberPageView(
    MemberView Member,
    IReadOnlyList<MemberRowView> History,
    IReadOnlyList<CaseRowView> Cases
)
{
    /// <summary>The person's ratings, the latest year first.</summary>
    public IReadOnlyList<RatedYearView> Ratings { get; init; } = [];

    /// <summary>The days of the meetings that have recorded the person's dues as unpaid, the earliest first.</summary>
    public IReadOnlyList<DateOnly> UnpaidDues { get; init; } = [];

    /// <summary>
    /// Phone, address and the other details, by id. A column that the office named itself has the id <c>own:</c> and its
    /// title. Empty unless you may edit the record or propose a correction of it.
    /// </summary>
    public IReadOnlyDictionary<string, string> Details { get; init; } = new Dictionary<string, string>();

    /// <summary>Whether the person is exempt from Party work and meetings today.</summary>
    public bool IsExempt { get; init; }

    /// <summary>The person's sanctions that the viewer may see, the latest first.</summary>
    public IReadOnlyList<SanctionView> Sanctions { get; init; } = [];
}

/// <summary>A row of the history: what changed from which day, and when it was recorded.</summary>
public sealed record MemberRowView(
    DateOnly From,
    DateOnly? To,
    DateOnly RecordedOn,
    string Cause,
    string StateName,
    string Cell
);
