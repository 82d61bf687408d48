using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Guards;

/// <summary>
/// Refuses to issue a paper that its signer has not approved, or that the national system issues. This applies on the
/// step's page, on a sheet and over the API.
/// </summary>
[Singleton]
public sealed class ApprovalGuard(
    SigningStore signing,
    PaperDrafts drafts,
    CaseDryRun dryRuns,
    CaseStore cases,
    ViewContexts views
)
{
    private static readonly Refusal IssuedNationally = new(
        "issued-nationally",
        "Văn bản này được ký và cho số trên hệ thống Điều hành tác nghiệp. Xem ở Sổ văn bản, mục Ban hành.",
        "This paper is signed and numbered in the national system. See “Issue” in the paper register."
    );

    /// <summary>Returns the refusal of each command, or null if it may be written.</summary>
    public async Task<IReadOnlyList<Refusal?>> RefusalsOfAsync(
        Viewer viewer,
        IReadOnlyList<(CaseState Case, Command Command)> commands
    )
    {
        var refusals = new Refusal?[commands.Count];
        HashSet<OrganisationId>? issuers = null;
        foreach (var (index, (@case, command)) in commands.Index())
        {
            if (command is not CompleteWorkItem completion || !IssuesPaper(@case, completion))
                continue;
            issuers ??= await signing.IssuersAsync();
            if (issuers.Count > 0)
                refusals[index] = await CheckAsync(viewer, @case, completion, issuers);
        }
        return refusals;
    }

    private bool IssuesPaper(CaseState @case, CompleteWorkItem completion) =>
        @case.WorkItems.TryGetValue(completion.WorkItem, out var item)
        && views.Definition(@case).Step(item.Step).Issues is not null;

    private async Task<Refusal?> CheckAsync(
        Viewer viewer,
        CaseState @case,
        CompleteWorkItem completion,
        HashSet<OrganisationId> issuers
    )
    {
        var decision = await dryRuns.TryAsync(@case, completion);
        // Refuse it here: an earlier row of the sheet could remove the cause of the refusal, and the paper would then pass unchecked.
        if (decision is Refused refused)
            return completion.OnSheet && completion.By.Organisation is { } office && issuers.Contains(office)
                ? refused.Refusal
                : null;

        var accepted = (Accepted)decision;
        if (!accepted.Events.OfType<PaperIssued>().Any(issued => issuers.Contains(issued.Paper.Issuer)))
            return null;
        if (await cases.FindAsync(viewer.ForReads(), @case.Id) is not { } found || found.State.Version != @case.Version)
            return Refusal.StaleVersion;
        var ready = new ReadyDocument(found, completion, accepted);
        if (await drafts.IsIssuedNationallyAsync(ready))
            return IssuedNationally;
        if (await drafts.FindAsync(viewer, ready) is not { } draft)
            return null;

        var submitted = (await signing.ItemsAsync([@case.Id])).GetValueOrDefault(draft.Ready.Work);
        var state = ApprovalStates.Determine(draft, submitted);
        var words = ApprovalStates.Describe(state, draft.Signer.Name);
        return state == ApprovalState.Approved
            ? null
            : new(
                "paper-not-approved",
                $"{words.Vi} Xem ở Sổ văn bản, mục Ban hành.",
                $"{words.En} See “Issue” in the paper register."
            );
    }
}
