using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Papers.Issuing;

/// <summary>A paper that the viewer has to issue.</summary>
/// <param name="Id">the id of its task</param>
public sealed record WaitingPaperView(string Id, string CaseNumber, string Name, string Subject)
{
    /// <summary>What must first be fixed on the step's own page; null if nothing.</summary>
    public string? Obstacle { get; init; }

    /// <summary>Names the characters that the paper cannot print; null if it has none. They do not block its issue.</summary>
    public string? Warning { get; init; }

    /// <summary>The labels of the blanks that nobody has filled or chosen to leave. They do not block its issue over the API.</summary>
    public IReadOnlyList<string> Blanks { get; init; } = [];

    /// <summary>Null: the paper needs no approval.</summary>
    public PaperApprovalView? Approval { get; init; }

    /// <summary>The shared sheet on which a campaign's list is issued.</summary>
    public string? Sheet { get; init; }

    public bool MayIssue => Obstacle is null && Sheet is null && Approval is null or { IsApproved: true };

    public bool MaySubmit => Approval is { MaySubmit: true };
}

/// <param name="More">how many more papers wait than one command can take</param>
public sealed record WaitingPapersView(IReadOnlyList<WaitingPaperView> Items, int More);

public sealed record NumberedPaperView(string Case, string Subject, PaperView Paper)
{
    /// <summary>
    /// The blanks that nobody filled or chose to leave. Only the response to the request that issues the paper has
    /// them.
    /// </summary>
    public IReadOnlyList<PaperGapView> Gaps { get; init; } = [];

    /// <summary>
    /// The reworded passages that lack a value of the case. Only the response to the request that issues the paper has
    /// them.
    /// </summary>
    public IReadOnlyList<OmissionView> Omissions { get; init; } = [];
}

/// <param name="Pdf">the address of one file with all of them</param>
public sealed record NumberedPapersView(IReadOnlyList<NumberedPaperView> Items, string Pdf);
