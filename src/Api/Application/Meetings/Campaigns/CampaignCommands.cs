using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>Commands on a campaign outside its tasks: open its case, move a milestone, and stop or resume the launch.</summary>
[Singleton]
public sealed class CampaignCommands(
    CampaignStore campaigns,
    CampaignAccess access,
    CaseCommands cases,
    CaseQueries caseQueries,
    CaseRunner runner
)
{
    /// <summary>
    /// Opens the launching case. If a campaign of the same procedure is running there, refuses: units must be added to that campaign.
    /// </summary>
    public async Task<CommandResult> OpenAsync(
        Viewer viewer,
        OpenCaseRequest request,
        Idempotency? idempotency,
        CancellationToken cancel = default
    )
    {
        var result = await cases.OpenAsync(viewer, request, idempotency);
        if (result.ExistingCase is not { } existingCase || result.Refusal?.Code == CampaignRefusals.CoveredCode)
            return result;
        var running = (await campaigns.ListForCaseAsync(existingCase, cancel)).FirstOrDefault();
        return running is null || await caseQueries.CaseAsync(viewer, existingCase, Language.Vietnamese) is null
            ? result
            : result with
            {
                Refusal = CampaignRefusals.LaunchedTwice(running.Name, running.LaunchedAt.Day),
            };
    }

    /// <summary>
    /// Moves a milestone to another date. The cases are updated a moment later, and units that have not reached it get
    /// an email.
    /// </summary>
    /// <returns>the refusal; null on success</returns>
    public async Task<Refusal?> MoveMilestoneAsync(
        Viewer viewer,
        CaseId id,
        string? step,
        string? milestone,
        DateOnly? to,
        string? reason,
        CancellationToken cancel = default
    )
    {
        if (await access.FindAsync(viewer, id, step, cancel) is not { } visible)
            return Refusals.NotFound;
        if (!visible.IsManager)
            return Refusal.NotAllowed;
        if (to is not { } day)
            return Refusal.Invalid("to", "Đề nghị nhập ngày mới.", "Enter the new date.");
        var post = viewer.Posts.FirstOrDefault();
        var actor = Actors.InPost(viewer, post?.Role, post?.Organisation);
        var result = await runner.RunAsync(
            id,
            new MoveMilestone(visible.Stored.Step, milestone ?? "", day, reason ?? "") { By = actor },
            cancel: cancel
        );
        return (result as RunResult.Refused)?.Refusal;
    }

    /// <summary>Stops or resumes the opening of cases. Only the campaign's manager may do this.</summary>
    /// <returns>the refusal; null on success, also if nothing had to change</returns>
    public async Task<Refusal?> SetStoppedAsync(
        Viewer viewer,
        CaseId id,
        string? step,
        bool stop,
        CancellationToken cancel = default
    )
    {
        if (await access.FindAsync(viewer, id, step, cancel) is not { } visible)
            return Refusals.NotFound;
        if (!visible.IsManager)
            return Refusal.NotAllowed;
        await campaigns.TryChangeStateAsync(
            visible.Stored,
            stop ? CampaignStates.Opening : CampaignStates.Stopped,
            stop ? CampaignStates.Stopped : CampaignStates.Opening,
            cancel
        );
        return null;
    }
}
