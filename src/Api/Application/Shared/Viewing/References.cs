using System.Text.Json.Serialization;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>An organisation as pages and the API name it. <c>Type</c> is its type on the case clock's day.</summary>
public sealed record OrganisationReference(int Id, string Name, string Type)
{
    /// <summary>For lists: the name, with its commune where the viewer sees more than one.</summary>
    [JsonIgnore]
    public string Label { get; init; } = Name;
}

/// <summary>An assignee of a task, with their post. <c>How</c>: holder, substitute, deputy, on-behalf, person or colleague.</summary>
public sealed record AssigneeView(
    string? UserName,
    string Name,
    string Post,
    string Organisation,
    string How,
    int Person
);

/// <summary>Whom a case is about. <c>Id</c> is the person's (or the organisation's) and stays the same when an applicant becomes a member.</summary>
/// <param name="Name">the case's name: the subject's name, or the title that the workflow gives it</param>
public sealed record SubjectView(string Kind, int? Id, string Name)
{
    /// <summary>The subject's own name, if the case is named by a title.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? About { get; init; }
}

public sealed record ProcedureReference(string Id, int Version, string Name);

/// <summary>A case as a row or a heading names it. <c>Title</c>: "Kết nạp đảng viên · Người xin vào Đảng 014".</summary>
public sealed record CaseReference(
    string Id,
    string Number,
    string Title,
    string Procedure,
    string ProcedureName,
    SubjectView Subject,
    OrganisationReference Organisation
);

public sealed record StepReference(string Id, string Kind, string Name)
{
    /// <summary>
    /// The question for the person who decides at the step; "{name}" is a placeholder for the case's subject. Null if there is no question.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Question { get; init; }

    /// <summary>The icon of the step's kind.</summary>
    [JsonIgnore]
    public string Icon { get; init; } = "circle";
}

/// <summary>A deadline as of the case clock's day.</summary>
/// <param name="Id">number within the case, for an extension</param>
/// <param name="Of">id of the step or span</param>
/// <param name="State">running, soon (two working days or fewer), late, paused, waiting or reached</param>
/// <param name="DaysLeft">working days left; negative when overdue; what was left when paused</param>
/// <param name="DaysAllowed">working days from the start to the due date; <paramref name="DaysUsed"/> of them have passed</param>
/// <param name="Words">"Còn 3 ngày làm việc", "Quá hạn 1 ngày làm việc", "Tạm dừng"</param>
public sealed record DeadlineView(
    int Id,
    string Of,
    string Name,
    DateOnly Start,
    DateOnly Due,
    string Explanation,
    bool Statutory,
    string State,
    int DaysLeft,
    int DaysUsed,
    int DaysAllowed,
    int Extensions,
    bool MayExtend,
    string Words
)
{
    /// <summary>
    /// The end of <see cref="Words"/> if the binding deadline is a statutory span and not the step's deadline.
    /// </summary>
    [JsonIgnore]
    public string Suffix { get; init; } = "";

    /// <summary>The rule that gives its length, as "id@version".</summary>
    [JsonIgnore]
    public string? Rule { get; init; }
}

/// <summary>A line of the dossier. <c>State</c>: none, have, checked, expired or lapsed.</summary>
public sealed record DossierLineView(
    string Code,
    string Name,
    bool Required,
    string State,
    DateOnly? PaperDate,
    DateOnly? ValidUntil,
    string? KeptAt,
    string? Basis,
    string StateWords,
    string? CheckedBy
)
{
    /// <summary>The rule that is its basis, as "id@version".</summary>
    [JsonIgnore]
    public string? BasisRule { get; init; }

    /// <summary>Photos and scans of it; null: there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ScanView>? Scans { get; init; }

    /// <summary>
    /// The line is required only if a condition is true. The step that asks for it checks the condition.
    /// </summary>
    public bool IsConditional { get; init; }
}

/// <summary>The dossier as a checklist: how many of the required lines are checked.</summary>
public sealed record DossierView(IReadOnlyList<DossierLineView> Lines, int Checked, int Required);

/// <summary>A rule value that was applied in a case. <c>State</c>: confirmed, reported or assumed.</summary>
public sealed record RuleUsedView(string Id, string Version, string Value, string Basis, string State);

/// <summary>A paper of the case: issued with a number, or printed from what was recorded (minutes, letters). A lapsed one keeps its number.</summary>
/// <param name="Id">the paper's id in URLs</param>
/// <param name="Number">null if the paper has no number from a register</param>
public sealed record PaperView(
    string Id,
    string Code,
    string Name,
    string? Number,
    DateOnly Date,
    string Issuer,
    string Step,
    bool Lapsed,
    DateOnly? LapsedOn = null
)
{
    /// <summary>It may list other cases too, for which it can stay in force.</summary>
    [JsonIgnore]
    public bool IsList { get; init; }

    /// <summary>Photos and scans of it, as it was signed; null: there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ScanView>? Scans { get; init; }
}

/// <summary>A fault that has stopped the case at a step. An administrator can repair it.</summary>
public sealed record FaultView(int Token, StepReference Step, string Reason);
