using Procedures.Api.Storage.Papers.Signing;

namespace Procedures.Api.Application.Papers.Signing.National;

/// <summary>A paper on its way through the national system, as its clerk sees it.</summary>
/// <param name="Id">the id of its task</param>
/// <param name="State">not-submitted, handed-out, waiting (for the signer's answer to a differing file), approved or returned</param>
public sealed record NationalPaperView(
    string Id,
    string Case,
    string CaseNumber,
    string Name,
    string Subject,
    ApprovalState State,
    string Words
)
{
    /// <summary>What must first be fixed on the step's own page; null if nothing.</summary>
    public string? Obstacle { get; init; }

    /// <summary>The draft that was handed out, without number and date.</summary>
    public string? Html { get; init; }

    /// <summary>The case has changed the paper's text since the draft was handed out.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>The signed file that came back and is not issued yet.</summary>
    public DifferingFile? File { get; init; }

    /// <summary>Why the signer has accepted or returned that file.</summary>
    public string? Reason { get; init; }

    /// <summary>The viewer signs the paper, or records the answer of a signer who cannot give it here.</summary>
    public bool MayAccept { get; init; }
}

/// <summary>What the clerk brings back from the national system.</summary>
/// <param name="Reason">why differing words are accepted; only from somebody who may accept them</param>
public sealed record TakeBackPaperRequest(string? Number, DateOnly? Date, string? Reason = null);
