using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Meetings.Ratings;

/// <summary>A grade, or a reason why somebody is not rated, as a column.</summary>
/// <param name="IsGrade">false: it is a reason</param>
public sealed record GradeView(string Id, string Name, bool IsGrade);

/// <summary>How many have a grade, and how many had it the year before.</summary>
/// <param name="Share">the share of those who are rated, truncated after two decimals; null if nobody is rated</param>
public sealed record GradeCountView(int Count, string? Share, int Before, string? ShareBefore);

/// <param name="Id">the id of an organisation, a kind, an area or a level</param>
/// <param name="Unit">whether it has units below it</param>
/// <param name="Rated">how many have a grade</param>
/// <param name="Grades">one entry for each column</param>
public sealed record RatingRowView(
    string Id,
    string Name,
    bool Unit,
    int Rated,
    int RatedBefore,
    IReadOnlyList<GradeCountView> Grades,
    int UnderReview
)
{
    /// <summary>Far fewer are rated than last year, so the shares of last year are left out.</summary>
    public bool IsPartial { get; init; }
}

/// <summary>The ratings of a year that the viewer may see, compared with the year before.</summary>
/// <param name="Object">member, leader, collective or organisation</param>
/// <param name="By">unit, kind, area or level</param>
/// <param name="Unit">where it is counted</param>
public sealed record RatingFiguresView(
    int Year,
    string Object,
    string By,
    OrganisationReference Unit,
    IReadOnlyList<GradeView> Grades,
    RatingRowView Total,
    IReadOnlyList<RatingRowView> Rows
)
{
    /// <summary>For a committee that decides a list: its groups compared with their quotas for the best grade.</summary>
    public IReadOnlyList<GroupPlacesView> Groups { get; init; } = [];

    /// <summary>The unit does not use the procedures of ratings.</summary>
    public bool NotInUse { get; init; }
}

/// <summary>A rated person or organisation.</summary>
/// <param name="Person">null: an organisation</param>
public sealed record RatingView(
    int? Person,
    string Name,
    OrganisationReference Organisation,
    string Above,
    string Grade,
    string GradeName,
    decimal? Points,
    string? DecisionNo,
    DateOnly? DecidedOn,
    bool IsUnderReview
);

/// <summary>A member who may be due for an award for consecutive years.</summary>
/// <param name="Standing">due, waits or incomplete</param>
/// <param name="Words">"6 năm liền xuất sắc", "thiếu kết quả năm 2024"</param>
public sealed record DueAwardView(
    int Person,
    string Name,
    OrganisationReference Cell,
    string Above,
    string Standing,
    string Words,
    int Years,
    int? Missing
);
