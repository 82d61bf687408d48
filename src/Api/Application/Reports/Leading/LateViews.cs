using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>An assignee with a summary of their overdue tasks.</summary>
/// <param name="Post">"Cán bộ tổ chức, Đảng bộ xã A"</param>
/// <param name="Days">how many working days their oldest task is overdue</param>
/// <param name="Address">the list of this work</param>
public sealed record LateHolderView(int Person, string Name, string Post, int Count, int Days, string Address)
{
    /// <summary>The follow-up form; null if the viewer does not lead this person.</summary>
    public string? UrgeAddress { get; init; }

    public bool IsUrgedToday { get; init; }

    /// <summary>The last day of their absence.</summary>
    public DateOnly? AwayUntil { get; init; }
}

/// <param name="Place">the organisation of the case</param>
/// <param name="Days">working days late; 0 for a task that is followed up before its deadline</param>
public sealed record LateRowView(
    string Case,
    string Number,
    string Subject,
    string Place,
    string Step,
    DateOnly Due,
    int Days
)
{
    /// <summary>Each with name and post.</summary>
    public IReadOnlyList<string> Holders { get; init; } = [];

    /// <summary>The latest follow-up of each assignee and head, and their latest answer, in sentences.</summary>
    public IReadOnlyList<string> Urgings { get; init; } = [];

    /// <summary>The follow-up form; null if the viewer cannot follow up this task today.</summary>
    public string? UrgeAddress { get; init; }

    public string? HandOverAddress { get; init; }

    /// <summary>The overdue tasks at this step of the cell's rating. Null for any other case.</summary>
    [JsonIgnore]
    public OverdueFilter? Rating { get; init; }
}

/// <param name="Count">the rows of all pages</param>
public sealed record LateListView(OrganisationReference Unit, int Count, IReadOnlyList<LateRowView> Items, string? Next)
{
    /// <summary>The name of the assignee to whom the list is narrowed.</summary>
    public string? Holder { get; init; }

    /// <summary>The viewer leads at least one assignee of these tasks.</summary>
    public bool MayAct { get; init; }
}
