using Procedures.Api.Storage.Cases.WorkItems;

namespace Procedures.Api.Storage.Papers.Signing;

/// <summary>A draft that was submitted to its signer.</summary>
/// <param name="Work">for a paper that lists many cases, the first case's task</param>
public sealed record SigningRequest(
    string Id,
    WorkItemKey Work,
    OrganisationId Issuer,
    PersonId Signer,
    ApprovalState State,
    SubmittedDraft Draft
);

/// <summary>What the signer reads, and the signer's answer. It is stored as JSON, so its names must never change.</summary>
public sealed record SubmittedDraft
{
    public required Text Name { get; init; }

    /// <summary>Whom the paper is about.</summary>
    public required string Subject { get; init; }

    /// <summary>The HTML of each paper of the step, without number and date.</summary>
    public required IReadOnlyList<string> Papers { get; init; }

    /// <summary>The other wording that the signer has answered before, or that the body voted on. Null: there is none.</summary>
    public IReadOnlyList<string>? Earlier { get; init; }

    /// <summary>The result of the vote, such as "8/9". Null: the issuer has not voted.</summary>
    public string? Votes { get; init; }

    /// <summary>What the clerk typed, so that a colleague can issue it. Null: the form is untouched.</summary>
    public Draft? Form { get; init; }

    public required string SubmittedBy { get; init; }

    /// <summary>Why the signer returned the draft. The reason stays when the draft is submitted again, until the signer approves.</summary>
    public string? Reason { get; init; }

    /// <summary>The paper is signed and numbered in the national system.</summary>
    public bool IsNational { get; init; }

    /// <summary>The file that the national system returned. <see cref="Reason"/> then says why the signer has accepted or returned it.</summary>
    public DifferingFile? File { get; init; }

    /// <summary>Checks whether the draft was changed or returned. Such a draft must be read and approved individually.</summary>
    public bool MustBeReadFirst() => Earlier is not null || Reason is not null || File is not null;
}

// It is stored as JSON, so its names must never change.
/// <summary>A signed file whose text is not known to equal the draft.</summary>
/// <param name="Id">its SHA-256</param>
public sealed record DifferingFile(string Id, string Number, DateOnly Date)
{
    /// <summary>False: the file has no text.</summary>
    public bool IsCompared { get; init; }

    public IReadOnlyList<ChangedPassage> Differences { get; init; } = [];

    /// <summary>The name of whoever has accepted it. Null: nobody has.</summary>
    public string? AcceptedBy { get; init; }
}

/// <summary>A passage of replaced words, with a few unchanged words before and after it.</summary>
public sealed record ChangedPassage(string Before, string Removed, string Added, string After);

/// <summary>A task with its latest request.</summary>
/// <param name="Digest">the digest of the text that was submitted</param>
public sealed record SubmittedItem(WorkItemKey Work, string Request, ApprovalState State, string Digest);
