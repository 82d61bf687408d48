using Procedures.Api.Storage.WorkItems;

namespace Procedures.Api.Storage.Signing;

/// <summary>How a submitted draft stands. These words are stored.</summary>
public static class SigningStates
{
    public const string Waiting = "waiting";
    public const string Approved = "approved";
    public const string Returned = "returned";
}

/// <summary>A draft that was submitted to its signer.</summary>
/// <param name="Work">of a paper that lists many cases, the first one's work item</param>
public sealed record SigningRequest(
    string Id,
    WorkItemKey Work,
    OrganisationId Issuer,
    PersonId Signer,
    string State,
    SubmittedDraft Draft
);

/// <summary>What the signer reads, and his answer. It is stored as JSON: its names never change.</summary>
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

    /// <summary>Why the signer returned it. The reason stays when the draft is submitted again, until he approves.</summary>
    public string? Reason { get; init; }

    /// <summary>A draft that was changed or returned is approved by itself.</summary>
    public bool MustBeReadFirst() => Earlier is not null || Reason is not null;
}

/// <summary>A work item with its latest request.</summary>
/// <param name="Digest">of the text that was submitted</param>
public sealed record SubmittedItem(WorkItemKey Work, string Request, string State, string Digest);
