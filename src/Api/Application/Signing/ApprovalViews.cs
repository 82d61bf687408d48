using Procedures.Api.Storage.Signing;

namespace Procedures.Api.Application.Signing;

/// <summary>The approval state of a paper.</summary>
/// <param name="State">not-submitted, waiting, approved, returned or changed</param>
/// <param name="Reason">why it was returned</param>
public sealed record PaperApprovalView(string State, string Words, string? Reason)
{
    public bool IsApproved => State == SigningStates.Approved;

    public bool MaySubmit => State is not (SigningStates.Approved or SigningStates.Waiting);
}

/// <summary>A paper that waits for the viewer's approval.</summary>
/// <param name="Id">identifies this exact text; a changed text has another id</param>
/// <param name="Votes">"8/9"</param>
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
}

public sealed record PapersToApproveView(IReadOnlyList<PaperToApproveView> Items);

/// <param name="Html">each paper of the step, without number and date</param>
public sealed record DraftToReadView(PaperToApproveView Paper, IReadOnlyList<string> Html);

/// <summary>What waits for a signer, and which answers wait for a clerk.</summary>
public sealed record SigningCounts(int ToApprove, int Approved, int Returned);
