using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>A campaign in the list.</summary>
public sealed record CampaignListView(
    string Id,
    string Step,
    string Name,
    DateOnly LaunchedOn,
    string State,
    string StateWords,
    int Scope,
    int Done,
    string Share,
    int Late
)
{
    /// <summary>The name in both languages, because the list is cached for all readers.</summary>
    internal Text Names { get; init; } = new(Name);

    /// <summary>The name without the step and the number of its case.</summary>
    internal Text ShortNames { get; init; } = new(Name);
}

/// <summary>A column of the board: a milestone or a result.</summary>
/// <param name="LateName">what the milestone is called while it is missed; null for what is only counted</param>
/// <param name="SameAs">an earlier milestone that the same step reaches; both have the same numbers</param>
public sealed record ColumnView(
    string Id,
    string Name,
    string? LateName = null,
    DateOnly? Due = null,
    string? SameAs = null
)
{
    /// <summary>Only some sub-cases have this milestone.</summary>
    public bool IsOfSome { get; init; }

    /// <summary>A sub-case that reaches this milestone is done.</summary>
    public bool IsDone { get; init; }

    /// <summary>For a column of the structure: it counts people, not cases.</summary>
    public bool IsOfPeople { get; init; }

    /// <summary>For a column of the table: the field of the sub-case ("step.field") that is entered in this column.</summary>
    public string? Typed { get; init; }
}

/// <summary>The counts of a group of sub-cases.</summary>
/// <param name="Share">the done share of the scope, truncated and never rounded: "0,57 %"</param>
/// <param name="Reached">one count for each of the board's milestones</param>
/// <param name="LateAt">by milestone: overdue, or reached late</param>
/// <param name="Missed">by milestone: overdue and not reached</param>
/// <param name="Results">one count for each of the board's results</param>
public sealed record CountsView(
    int Scope,
    int ScopeAtLaunch,
    int Added,
    int Removed,
    int Excluded,
    int Open,
    int Done,
    string Share,
    int Late,
    IReadOnlyList<int> Reached,
    IReadOnlyList<int> LateAt,
    IReadOnlyList<int> Missed,
    IReadOnlyList<int> Results
)
{
    /// <summary>The highest number allowed for each result of the board; null where there is no limit.</summary>
    public IReadOnlyList<int?> Most { get; init; } = [];

    /// <summary>The counts of done sub-cases for each column of the board's structure.</summary>
    public IReadOnlyList<int> Structure { get; init; } = [];
}

public sealed record CampaignUnitView(OrganisationReference Unit, CountsView Counts)
{
    /// <summary>The progress of the campaign's other procedures.</summary>
    public IReadOnlyList<BesideView> Beside { get; init; } = [];
}

/// <summary>Why somebody in the scope has no case.</summary>
public sealed record ReasonView(string Id, string Words, int Count);

/// <summary>The board of a campaign, limited to the viewer's units and those below them.</summary>
/// <param name="Id">the id of the launching case</param>
/// <param name="State">preparing, opening, stopped, running or ended</param>
/// <param name="Opened">how many of the <paramref name="ToOpen"/> cases have been opened so far</param>
/// <param name="At">when the figures were counted</param>
/// <param name="Headline">"Đến 17 giờ ngày 15/04/2027: 20/3.494 … đạt 0,57 %"</param>
/// <param name="ScopeWords">"Phạm vi lúc phát động 3.494, thêm 1, bớt 2, nay 3.493"; null while nothing has changed</param>
/// <param name="Units">most overdue cases first; empty if the unit has no lower units, and its sub-cases are listed instead</param>
public sealed record BoardView(
    string Id,
    string Step,
    string Name,
    string State,
    string StateWords,
    int Opened,
    int ToOpen,
    DateTimeOffset At,
    DateOnly? Until,
    OrganisationReference Unit,
    bool MayKeep,
    bool MayRemind,
    bool SeesCase,
    string Headline,
    string? ScopeWords,
    CountsView Total,
    IReadOnlyList<ColumnView> Milestones,
    IReadOnlyList<ColumnView> Results,
    IReadOnlyList<ReasonView> Reasons,
    IReadOnlyList<CampaignUnitView> Units,
    string? Next
)
{
    /// <summary>What is done, and up to when: "chi bộ hoàn thành đại hội đến 17 giờ ngày 15/04/2027".</summary>
    public string Counted { get; init; } = "";

    /// <summary>Where the campaign opens several procedures: each has its board.</summary>
    public IReadOnlyList<BoardProcedureView> Procedures { get; init; } = [];

    /// <summary>The year that the campaign rates; null if it is not a rating campaign.</summary>
    public int? RatingYear { get; init; }

    /// <summary>The filters that can narrow the list of units.</summary>
    public IReadOnlyList<ChoiceView> Choices { get; init; } = [];

    /// <summary>The columns that break down the done sub-cases.</summary>
    public IReadOnlyList<ColumnView> Structure { get; init; } = [];

    /// <summary>How many sub-cases are no longer done, by the step that caused this.</summary>
    public IReadOnlyList<ReasonView> Undone { get; init; } = [];

    /// <summary>The columns beside each sub-case when a unit sees its own sub-cases.</summary>
    public IReadOnlyList<ColumnView> Table { get; init; } = [];

    /// <summary>The label of the button that submits what was typed in that table.</summary>
    public string? Save { get; init; }

    /// <summary>It collects the answers to a request, which has a board of its own.</summary>
    [JsonIgnore]
    public bool IsRequest { get; init; }

    /// <summary>Its cases are about people, not organisations.</summary>
    public bool OfPeople { get; init; }

    /// <summary>The name of its procedure, without the typed title; null if it is restricted.</summary>
    internal Text? PublicName { get; init; }

    /// <summary>The plan compared with what was reached; null if there is no comparison.</summary>
    public PlanView? Plan { get; init; }
}

/// <summary>Compares how many sub-cases should have reached a milestone by their own planned dates with how many have.</summary>
/// <param name="Name">the name of the milestone</param>
/// <param name="Behind">how many fewer than planned have reached it by today; negative if more have</param>
/// <param name="Points">the last weeks, and today</param>
public sealed record PlanView(string Name, int Behind, IReadOnlyList<PlanPointView> Points);

public sealed record PlanPointView(DateOnly On, int Planned, int Reached);

/// <summary>One subject in the scope.</summary>
/// <param name="Case">null if the subject has no case</param>
/// <param name="Words">the status: "Chưa có lịch, quá hạn 4 ngày"</param>
/// <param name="Waits">the current step</param>
/// <param name="Holder">the assignee</param>
public sealed record SubCaseView(
    string? Case,
    string? Number,
    string Name,
    OrganisationReference Organisation,
    string State,
    string Words,
    string Tone,
    string? Waits,
    string? Holder,
    IReadOnlyList<MilestoneStateView> Milestones
)
{
    /// <summary>The values for the columns of the board's table. Filled only when a unit sees its own sub-cases.</summary>
    public IReadOnlyList<string> Shown { get; init; } = [];

    /// <summary>The viewer's open task in this sub-case, and the shared sheet that contains it.</summary>
    public string? Work { get; init; }
    public string? Sheet { get; init; }

    /// <summary>The organisation has missed a milestone and can be reminded of it.</summary>
    public bool IsBehind { get; init; }

    /// <summary>Working days until the next due date; null if the sub-case is late already, or nothing is due.</summary>
    public int? DaysLeft { get; init; }
}

public sealed record MilestoneStateView(string Id, DateOnly? Due, DateOnly? Reached);
