using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>The filters and the layout of an inbox.</summary>
/// <param name="Box">the tab: mine, queue, waiting, returned or done</param>
/// <param name="Q">parts of a name, a case number, an organisation or a step</param>
/// <param name="Only">the quick filter: late, week (due by Sunday), returned or draft</param>
/// <param name="Step">"{procedure}/{step}"</param>
/// <param name="Organisation">only the cases of this organisation</param>
/// <param name="Sort">due (late first), new or name</param>
/// <param name="Group">step or organisation: the answer counts the items of each group</param>
public sealed record InboxQuery(
    string? Box = null,
    string? Q = null,
    string? Only = null,
    string? Step = null,
    int? Organisation = null,
    string? Sort = null,
    string? Group = null,
    string? Cursor = null,
    int Size = 50
)
{
    /// <summary>The items of one shared sheet are returned as one line in <see cref="InboxView.Sheets"/>, not as separate items.</summary>
    public bool Sheets { get; init; }

    /// <summary>The box "mine" also lists and counts the queue of the viewer's posts, so that no work is hidden in another tab.</summary>
    [JsonIgnore]
    public bool WithQueue { get; init; }

    /// <summary>The last day of "this week": the next Sunday, or today if it is one.</summary>
    public static DateOnly EndOfWeek(DateOnly today) => today.AddDays((7 - (int)today.DayOfWeek) % 7);
}

/// <summary>The inbox: one tab's rows with the counts of all tabs.</summary>
/// <param name="Box">the tab: mine, queue, waiting, returned or done</param>
/// <param name="Next">cursor of the next page, null on the last</param>
public sealed record InboxView(
    string Box,
    IReadOnlyList<InboxTabView> Tabs,
    IReadOnlyList<InboxRowView> Items,
    string? Next
)
{
    /// <summary>The number of items that match the filters, on all pages. In the box "done" with a search, only those on this page.</summary>
    public int Total { get; init; }

    /// <summary>How many items match each value of the quick filter "only".</summary>
    public InboxOnlyView Only { get; init; } = new(0, 0, 0, 0);

    /// <summary>The groups in the order of their first items; empty when none were asked for.</summary>
    public IReadOnlyList<InboxGroupView> Groups { get; init; } = [];

    /// <summary>The shared sheets that have several waiting rows, if the query asked for sheets.</summary>
    public IReadOnlyList<InboxSheetView> Sheets { get; init; } = [];
}

/// <param name="Key">the sheet's key in URLs</param>
/// <param name="Name">the name of the work on the sheet</param>
/// <param name="Count">rows that wait</param>
/// <param name="Deadline">the deadline of its most urgent row</param>
/// <param name="On">the date to which these rows were put off</param>
public sealed record InboxSheetView(
    string Key,
    string Name,
    OrganisationReference Organisation,
    int Count,
    DeadlineView? Deadline,
    DateOnly? On
)
{
    /// <summary>The earliest deadline of the task: the step's own, those over several steps, and that of a written vote.</summary>
    public DeadlineView? BindingDeadline { get; init; }

    /// <summary>The name of the campaign that the rows belong to; null if they belong to none.</summary>
    public string? Campaign { get; init; }

    /// <summary>The sheet is the agenda of a meeting and is recorded together with the meeting.</summary>
    public bool OfMeeting { get; init; }
}

public sealed record InboxTabView(string Box, string Name, int Count);

public sealed record InboxOnlyView(int Late, int Week, int Returned, int Draft);

/// <param name="Key">the value of the filter "step" or "organisation" that shows only this group</param>
/// <param name="Count">items of the group on all pages</param>
public sealed record InboxGroupView(string Key, string Name, int Count);

/// <summary>One row of the inbox. It has the properties of a task, without the form.</summary>
/// <param name="State">open, claimed, confirm, done or closed</param>
/// <param name="DoneOn">when it was done, in the box "done"</param>
/// <param name="DraftOn">the day on which the viewer last saved a draft of it</param>
public sealed record InboxRowView(
    string Id,
    int Version,
    CaseReference Case,
    StepReference Step,
    string Why,
    string State,
    IReadOnlyList<AssigneeView> Assignees,
    DeadlineView? Deadline,
    AssigneeView? ClaimedBy,
    ReturnedView? Returned,
    DateOnly OpenedOn,
    DateOnly? DoneOn,
    DateOnly? DraftOn = null
)
{
    /// <summary>The earliest deadline of the task: the step's own, those over several steps, and that of a written vote.</summary>
    public DeadlineView? BindingDeadline { get; init; }

    /// <summary>The viewer has the task in place of somebody else or by name, not through a post of their own.</summary>
    public bool InPlace { get; init; }

    /// <summary>In whose place the viewer works, in a few words.</summary>
    [JsonIgnore]
    public string? WhyInBrief { get; init; }

    /// <summary>
    /// The part that is due or was done, if the step is done in parts (a meeting is convened, then held). Null: the whole step.
    /// </summary>
    public string? Part { get; init; }
}
