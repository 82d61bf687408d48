using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Cases;

/// <summary>A case in a list.</summary>
/// <param name="Waits">what it waits for: "Biểu quyết chi bộ"</param>
public sealed record CaseRowView(
    string Id,
    string Number,
    string Title,
    ProcedureReference Procedure,
    OrganisationReference Organisation,
    SubjectView Subject,
    string State,
    string StateWords,
    string? Outcome,
    string? Waits,
    DeadlineView? Deadline,
    DateOnly OpenedOn,
    int Faults
)
{
    /// <summary>The earliest deadline of the task: the step's own, those over several steps, and that of a written vote.</summary>
    public DeadlineView? BindingDeadline { get; init; }

    /// <summary>If the row stands for a cell's rating: the list of its members' cases.</summary>
    [JsonIgnore]
    public string? MembersAddress { get; init; }
}
