using Procedures.Api.Storage.WorkItems;

namespace Procedures.Api.Storage.Signing;

/// <summary>The states of a submitted draft. These words are stored.</summary>
public static class SigningStates
{
    public const string Waiting = "waiting";
    public const string Approved = "approved";
    public const string Returned = "returned";
}

/// <summary>A draft that was submitted to its signer.</summary>
/// <param name="Work">for a paper that lists many cases, the first case's work item</param>
public sealed record SigningRequest(
    string Id,
    WorkItemKey Work,
    OrganisationId Issuer,
    PersonId Signer,
    string State,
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

    /// <summary>"8/9". Null: the issuer has not voted.</summary>
    public string? Votes { get; init; }

    /// <summary>What the clerk typed, so that a colleague can issue it. Null: the form is untouched.</summary>
    public Draft? Form { get; init; }

    public required string SubmittedBy { get; init; }

    /// <summary>Why the signer returned the draft. The reason stays when the draft is submitted again, until the signer approves.</summary>
    public string? Reason { get; init; }

    /// <summary>Checks whether the draft was changed or returned. Such a draft must be read and approved individually.</summary>
    public bool MustBeReadFirst() => Earlier is not null || Reason is not null;
}

/// <summary>A work item with its latest request.</summary>
/// <param name="Digest">of the text that was submitted</param>
public sealed record SubmittedItem(WorkItemKey Work, string Request, string State, string Digest);
