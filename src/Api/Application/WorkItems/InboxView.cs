using System.Text.Json.Serialization;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Viewing;

namespace Procedures.Api.Application.WorkItems;

/// <summary>What an inbox is narrowed to and how it is laid out.</summary>
/// <param name="Box">mine, queue, waiting, returned or done</param>
/// <param name="Q">parts of a name, a case number, an organisation or a step</param>
/// <param name="Only">late, week (due by Sunday), returned or draft</param>
/// <param name="Step">"{procedure}/{step}"</param>
/// <param name="Organisation">cases of this organisation alone</param>
/// <param name="Sort">due (late first), new or name</param>
/// <param name="Group">step or organisation: says how many items each has</param>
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
    /// <summary>What stands on one shared sheet is one line in <see cref="InboxView.Sheets"/>, not so many items.</summary>
    public bool Sheets { get; init; }

    /// <summary>The box "mine" holds and counts the queue of his posts too, so that no work hides behind a tab.</summary>
    [JsonIgnore]
    public bool WithQueue { get; init; }
}

/// <summary>The inbox: one tab's rows with the counts of all tabs.</summary>
/// <param name="Box">mine, queue, waiting, returned or done</param>
/// <param name="Next">cursor of the next page, null on the last</param>
public sealed record InboxView(
    string Box,
    IReadOnlyList<InboxTabView> Tabs,
    IReadOnlyList<InboxRowView> Items,
    string? Next
)
{
    /// <summary>How many items the filters let through, on all pages. In the box "done" those of this page.</summary>
    public int Total { get; init; }

    /// <summary>How many of them each value of "only" would leave.</summary>
    public InboxOnlyView Only { get; init; } = new(0, 0, 0, 0);

    /// <summary>The groups in the order of their first items; empty when none were asked for.</summary>
    public IReadOnlyList<InboxGroupView> Groups { get; init; } = [];

    /// <summary>Shared sheets of which several rows wait, when they were asked for.</summary>
    public IReadOnlyList<InboxSheetView> Sheets { get; init; } = [];
}

/// <param name="Key">names the sheet in addresses</param>
/// <param name="Name">what is done on it</param>
/// <param name="Count">rows that wait</param>
/// <param name="Deadline">that of its most urgent row</param>
/// <param name="On">the day to which these rows were put off</param>
public sealed record InboxSheetView(
    string Key,
    string Name,
    OrganisationReference Organisation,
    int Count,
    DeadlineView? Deadline,
    DateOnly? On
)
{
    /// <summary>Name of the campaign to which its rows belong; null: to none.</summary>
    public string? Campaign { get; init; }

    /// <summary>It is the agenda of a meeting, and is recorded with that.</summary>
    public bool OfMeeting { get; init; }
}

public sealed record InboxTabView(string Box, string Name, int Count);

public sealed record InboxOnlyView(int Late, int Week, int Returned, int Draft);

/// <param name="Key">what "step" or "organisation" takes to show this group alone</param>
/// <param name="Count">items of the group on all pages</param>
public sealed record InboxGroupView(string Key, string Name, int Count);

/// <summary>One row: what, whom, where, why me, how long left. The properties are those of a work item without its form.</summary>
/// <param name="State">open, claimed, confirm, done or closed</param>
/// <param name="DoneOn">when it was done, in the box "done"</param>
/// <param name="DraftOn">the day on which the viewer last kept what he has typed into it</param>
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
    /// <summary>He has it in the place of another or by name, not through a post of his own.</summary>
    public bool InPlace { get; init; }

    /// <summary>What is due, or was done, of a step that is done in parts: a meeting is convened, then held. Null: the whole step.</summary>
    public string? Part { get; init; }
}
