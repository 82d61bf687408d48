using System.ComponentModel.DataAnnotations;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Cases.Closings;

/// <summary>Which open cases an officer wants to close, and why.</summary>
/// <param name="Reason">done-on-paper, lapsed or opened-by-mistake</param>
/// <param name="Organisation">the cases of this organisation and below</param>
/// <param name="IdleDays">for how long nobody has done a step; 0: every open case</param>
public sealed record ClosingFilter(
    string? Reason,
    string? Procedure = null,
    int? Organisation = null,
    int? IdleDays = null
)
{
    public const int DefaultIdleDays = 30;
    public const int MaxIdleDays = 3_650;
}

/// <summary>What a closing or its undo would do now.</summary>
/// <param name="Cases">the cases that would be closed or reopened</param>
/// <param name="Left">the cases that would be skipped</param>
/// <param name="IsCut">more cases fit the filter than one closing takes</param>
public sealed record ClosingPreview(IReadOnlyList<ClosingCaseView> Cases, IReadOnlyList<LeftCaseView> Left, bool IsCut);

/// <param name="Procedure">its name</param>
/// <param name="Mark">a version token: send it with the closing, so that a changed case stays open</param>
/// <param name="IsSubCase">another case has opened it</param>
public sealed record ClosingCaseView(
    string Id,
    string Number,
    string Name,
    string Procedure,
    OrganisationReference Organisation,
    DateOnly OpenedOn,
    string Mark,
    bool IsSubCase
);

/// <summary>A case that stays as it is, with the code and the sentence of its refusal.</summary>
/// <param name="Case">null: there is no such case within the viewer's reach</param>
public sealed record LeftCaseView(string Id, ClosingCaseView? Case, string Code, string Why);

/// <param name="Reason">done-on-paper, lapsed or opened-by-mistake</param>
public sealed record ClosingRequest(
    [Required] string? Reason,
    [Required] IReadOnlyList<ChosenCase>? Cases,
    string? Note = null
);

/// <param name="Mark">from the preview; null: the case is closed even if it has changed</param>
public sealed record ChosenCase([Required] string? Id, string? Mark = null);

/// <summary>What a closing or its undo has done.</summary>
/// <param name="Id">of the closing</param>
/// <param name="Count">how many cases were closed or reopened</param>
public sealed record ClosingResult(Guid Id, int Count, IReadOnlyList<LeftCaseView> Left);

/// <param name="Count">how many cases were closed, including those reopened since</param>
public sealed record ClosingView(
    Guid Id,
    DateTimeOffset At,
    string By,
    string Reason,
    string ReasonWords,
    string? Note,
    int Count
);

/// <param name="StillClosed">how many of its cases are still closed with its reason</param>
/// <param name="Cases">as they are now</param>
public sealed record ClosingDetails(ClosingView Closing, int StillClosed, Page<CaseRowView> Cases);

/// <summary>A procedure whose open cases the viewer may close.</summary>
public sealed record ClosableProcedure(string Id, string Name);
