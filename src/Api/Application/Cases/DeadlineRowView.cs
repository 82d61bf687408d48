using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Cases;

/// <summary>A row in the list of deadlines, with its case, step and assignees.</summary>
public sealed record DeadlineRowView(
    CaseReference Case,
    DeadlineView Deadline,
    StepReference? Step,
    string? WorkItem,
    IReadOnlyList<AssigneeView> Assignees
);
