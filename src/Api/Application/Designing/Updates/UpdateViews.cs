namespace Procedures.Api.Application.Designing.Updates;

/// <summary>Why an update needs the administrator.</summary>
public enum UpdateCause
{
    /// <summary>The office's version is in force, and lacks the update.</summary>
    OwnVersion,

    /// <summary>The update is in force, but the office's draft lacks it.</summary>
    Draft,

    /// <summary>An earlier release replaced the office's version with a shipped one.</summary>
    Replaced,
}

/// <summary>What the newest shipped version means for one procedure.</summary>
/// <param name="Cause">null if nothing waits</param>
/// <param name="IsMerged">the draft has both sides, and only needs to be published</param>
/// <param name="Revision">the revision to send with the merge</param>
/// <param name="FromUpdate">the update's changes that need no choice</param>
/// <param name="Kept">the office's changes that need no choice</param>
public sealed record UpdateView(
    string Procedure,
    string Name,
    UpdateCause? Cause,
    bool IsMerged,
    int Revision,
    IReadOnlyList<UpdateConflictView> Conflicts,
    IReadOnlyList<UpdateChangeView> FromUpdate,
    IReadOnlyList<UpdateChangeView> Kept
)
{
    /// <summary>The draft can go back to what it was before the merge.</summary>
    public bool CanUnmerge { get; init; }

    /// <summary>The publication of the draft waits for a second person.</summary>
    public bool AwaitsApproval { get; init; }

    /// <summary>The open cases that the viewer may know of.</summary>
    public int Running { get; init; }
}

/// <param name="Path">the key of this conflict in a merge request</param>
/// <param name="Reason">why the release made its change</param>
/// <param name="Before">the value from which both sides started</param>
/// <param name="SavedOn">when the office last saved its version</param>
public sealed record UpdateConflictView(
    string Path,
    string Place,
    string Update,
    UpdateChangeView? Reason,
    string Office,
    string? Before,
    DateOnly SavedOn
);

/// <summary>One change, or several that belong together.</summary>
/// <param name="Clause">the clause of a regulation, if the change corrects the law</param>
/// <param name="Details">the single changes, each with its old and its new value</param>
public sealed record UpdateChangeView(string Text, string? Clause, IReadOnlyList<string> Details)
{
    /// <summary>A change of the office that only its draft has.</summary>
    public bool IsUnpublished { get; init; }
}

/// <summary>What an upgrade has left for the administrator, and what it has brought.</summary>
/// <param name="Cases">the procedures whose running cases still follow a version with a corrected legal fault</param>
/// <param name="Arrived">the procedures that the last upgrade changed, and that need nothing</param>
/// <param name="Rules">the rule values that the last change of the shipped rules and templates replaced</param>
public sealed record UpdatesView(
    IReadOnlyList<UpdateRowView> Waiting,
    IReadOnlyList<CorrectedCasesView> Cases,
    IReadOnlyList<UpdateRowView> Arrived,
    IReadOnlyList<RuleUpdateView> Rules
)
{
    /// <summary>The procedures whose cases were moved to the version in force by a move that can be undone.</summary>
    public IReadOnlyList<MovedProcedureView> Moved { get; init; } = [];
}

/// <param name="Reason">why the cases were moved</param>
/// <param name="IsRestricted">all cases of the procedure are restricted, so there may be none</param>
public sealed record MovedProcedureView(string Procedure, string Name, string Reason, bool IsRestricted);

/// <param name="Corrections">how many corrections of the law the update has</param>
public sealed record UpdateRowView(string Procedure, string Name, UpdateCause? Cause, bool IsMerged, int Corrections)
{
    /// <summary>The publication of the draft waits for a second person.</summary>
    public bool AwaitsApproval { get; init; }
}

/// <param name="Count">restricted cases are not counted</param>
/// <param name="IsRestricted">all cases of the procedure are restricted, so there may be none</param>
public sealed record CorrectedCasesView(
    string Procedure,
    string Name,
    int Count,
    bool IsRestricted,
    IReadOnlyList<UpdateChangeView> Corrections
)
{
    /// <summary>Their move waits for a second person.</summary>
    public bool AwaitsApproval { get; init; }
}

/// <param name="Basis">the clause on which the new value rests; null for an internal time</param>
public sealed record RuleUpdateView(string Rule, string Before, string Now, string? Basis);
