using Procedures.Api.Storage.Papers.Signing;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>The approval state of a paper.</summary>
/// <param name="State">not-submitted, waiting, approved, returned or changed. With the national system: national, national-later,
/// national-out or number-by-hand</param>
/// <param name="Reason">why it was returned</param>
public sealed record PaperApprovalView(ApprovalState State, string Words, string? Reason)
{
    public bool IsApproved => State == ApprovalState.Approved;

    public bool MaySubmit => State is ApprovalState.NotSubmitted or ApprovalState.Changed or ApprovalState.Returned;

    /// <summary>The paper is issued by uploading the signed file that the national system returns.</summary>
    public bool GoesOut => State is ApprovalState.National or ApprovalState.NationalOut;

    public bool IsHandedOut => State == ApprovalState.NationalOut;

    /// <summary>The national system gives the number, so the step's page leaves out this field.</summary>
    public string? HiddenField { get; init; }

    /// <summary>Sending the step's form would be refused.</summary>
    public bool BlocksSending => MaySubmit || GoesOut || State == ApprovalState.Waiting;
}

/// <summary>A paper that waits for the viewer's approval.</summary>
/// <param name="Id">identifies this exact text; a changed text has another id</param>
/// <param name="Votes">the votes in favour, out of the eligible voters: "8/9"</param>
public sealed record PaperToApproveView(
    string Id,
    string Case,
    string Name,
    string Subject,
    string? Votes,
    string SubmittedBy
)
{
    /// <summary>It was changed or returned before, so it is not approved together with others.</summary>
    public bool ReadFirst { get; init; }

    public string? ReturnedBecause { get; init; }

    public IReadOnlyList<ChangedPassage> Changes { get; init; } = [];

    /// <summary>A signed file from the national system that is not equal to the draft. Approving it needs a reason.</summary>
    public DifferingFile? File { get; init; }
}

public sealed record PapersToApproveView(IReadOnlyList<PaperToApproveView> Items);

/// <param name="Html">each paper of the step, without number and date</param>
public sealed record DraftToReadView(PaperToApproveView Paper, IReadOnlyList<string> Html);

/// <summary>What waits for a signer, and which answers wait for a clerk.</summary>
public sealed record SigningCounts(int ToApprove, int Approved, int Returned);
