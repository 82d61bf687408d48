using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Host.Endpoints.Reports.Exports;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Meetings.Campaigns;

namespace Procedures.Api.Host.Endpoints.Meetings.Campaigns;

/// <summary>Campaigns over HTTP. A campaign is identified by the case that launched it. Every user sees their own units and those below.</summary>
internal static class CampaignEndpoints
{
    public static void MapCampaigns(this IEndpointRouteBuilder routes)
    {
        var campaigns = routes.MapGroup("/api/campaigns").RequireAuthorization(Policies.SignedIn).WithTags("Campaigns");
        campaigns.MapPost("", Open).Describe("OpenCampaign", "Open a campaign case").Idempotent();
        campaigns.MapGet("", List).Describe("ListCampaigns", "List campaigns, newest first");
        campaigns.MapGet("{id}", Board).Describe("GetBoard", "Get a campaign's progress board");
        campaigns
            .MapGet("{id}/cases", SubCases)
            .Describe("ListSubCases", "List the cases behind a number on the board");
        campaigns
            .MapPost(
                "{id}/stop",
                (string id, string? step, Caller caller, CampaignCommands commands, CampaignQueries queries) =>
                    SetStopped(id, step, true, caller, commands, queries)
            )
            .Describe("StopCampaign", "Stop opening a campaign's cases");
        campaigns
            .MapPost(
                "{id}/resume",
                (string id, string? step, Caller caller, CampaignCommands commands, CampaignQueries queries) =>
                    SetStopped(id, step, false, caller, commands, queries)
            )
            .Describe("ResumeCampaign", "Resume opening a campaign's cases");
        campaigns.MapPost("{id}/milestones", MoveMilestone).Describe("MoveMilestone", "Reschedule a milestone");
        campaigns.MapGet("{id}/reminders", Reminders).Describe("PreviewReminders", "Preview reminders to units");
        campaigns.MapPost("{id}/reminders", Remind).Describe("SendReminders", "Remind units of outstanding milestones");
    }

    /// <param name="Milestone">the milestone ID</param>
    public sealed record MilestoneMoveRequest(
        [Required] string? Milestone,
        [Required] DateOnly? To,
        [Required] string? Reason
    );

    /// <param name="Units">the organisations to remind; each gets one email</param>
    public sealed record RemindRequest(int[]? Units, string? Note);

    public sealed record RemindAnswer(int Sent);

    private static async Task<Results<Ok<Page<CampaignReminderView>>, ProblemHttpResult>> Reminders(
        string id,
        string? step,
        int[]? unit,
        Caller caller,
        CampaignReminders reminders
    ) =>
        Guid.TryParse(id, out var caseId)
        && await reminders.PreviewAsync(
            caller.Viewer,
            new CaseId(caseId),
            step,
            unit ?? [],
            caller.Language,
            caller.Aborted
        )
            is { } emails
            ? TypedResults.Ok(new Page<CampaignReminderView>(emails, null))
            : caller.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<RemindAnswer>, ProblemHttpResult>> Remind(
        string id,
        string? step,
        RemindRequest request,
        Caller caller,
        CampaignReminders reminders
    )
    {
        if (!Guid.TryParse(id, out var caseId))
            return caller.Refuse(Refusals.NotFound);
        var sent = await reminders.SendAsync(
            caller.Viewer,
            new CaseId(caseId),
            step,
            request.Units ?? [],
            request.Note,
            caller.Aborted
        );
        return caller.OkOrRefuse(sent.Map(count => new RemindAnswer(count)));
    }

    /// <summary>
    /// Works like opening any other case. Returns 409 <c>launched-twice</c> if a campaign for the same procedure is
    /// already running there.
    /// </summary>
    private static async Task<Results<Created<CaseView>, ProblemHttpResult>> Open(
        OpenCaseRequest request,
        Caller caller,
        CampaignCommands commands,
        CaseQueries queries
    )
    {
        var result = await commands.OpenAsync(caller.Viewer, request, caller.Idempotency(), caller.Aborted);
        if (result.Refusal is { } refusal)
            return Problems.Create(
                refusal,
                caller.Http,
                result.ExistingCase is { } existingId
                && await queries.CaseAsync(caller.Viewer, existingId, caller.Language) is { } existingCase
                    ? new Dictionary<string, object?>
                    {
                        ["case"] = new
                        {
                            existingCase.Id,
                            existingCase.Number,
                            existingCase.Title,
                        },
                    }
                    : null
            );
        return await queries.CaseAsync(caller.Viewer, result.Case!.Value, caller.Language) is { } opened
            ? TypedResults.Created($"/api/campaigns/{opened.Id}", opened)
            : caller.Refuse(Refusals.NotFound);
    }

    private static async Task<Ok<Page<CampaignListView>>> List(
        Caller caller,
        CampaignQueries queries,
        string? cursor
    ) => TypedResults.Ok(await queries.ListAsync(caller.Viewer, cursor, caller.Language, caller.Aborted));

    /// <param name="step">the launching step, if the case has several</param>
    /// <param name="procedure">the procedure, if the step opens several</param>
    /// <param name="mark"><c>border</c> or <c>ethnic-minority</c></param>
    /// <param name="only">a milestone that only some cases have, such as <c>pilot</c></param>
    private static async Task<Results<Ok<BoardView>, ProblemHttpResult>> Board(
        string id,
        string? step,
        int? unit,
        string? cursor,
        string? kind,
        string? area,
        string? mark,
        string? only,
        string? procedure,
        Caller caller,
        CampaignQueries queries
    ) =>
        Guid.TryParse(id, out var caseId)
        && await queries.BoardAsync(
            caller.Viewer,
            new CaseId(caseId),
            step,
            unit,
            cursor,
            caller.Language,
            new UnitFilter(kind, area, mark) { Only = only, Procedure = procedure },
            caller.Aborted
        )
            is { } board
            ? TypedResults.Ok(board)
            : caller.Refuse(Refusals.NotFound);

    /// <param name="step">the launching step, if the case has several</param>
    /// <param name="procedure">the procedure, if the step opens several</param>
    /// <param name="mark"><c>border</c> or <c>ethnic-minority</c></param>
    /// <param name="only">a milestone that only some cases have, such as <c>pilot</c></param>
    /// <param name="show">
    /// <c>all</c>, <c>open</c>, <c>done</c>, <c>late</c>, <c>added</c>, <c>removed</c>, <c>excluded</c> or
    /// <c>undone</c>; or one of <c>reached.</c>, <c>missed.</c>, <c>late.</c>, <c>result.</c>, <c>structure.</c>,
    /// <c>undone.</c> and <c>excluded.</c>, followed by an id
    /// </param>
    private static async Task<Results<Ok<Page<SubCaseView>>, ProblemHttpResult>> SubCases(
        string id,
        string? step,
        int? unit,
        string? show,
        string? cursor,
        string? kind,
        string? area,
        string? mark,
        string? only,
        string? procedure,
        Caller caller,
        CampaignQueries queries
    ) =>
        Guid.TryParse(id, out var caseId)
        && await queries.SubCasesAsync(
            caller.Viewer,
            new CaseId(caseId),
            step,
            unit,
            new SubCaseFilter(
                show ?? SubCaseFilter.All,
                cursor,
                new(kind, area, mark) { Only = only, Procedure = procedure }
            ),
            caller.Language,
            caller.Aborted
        )
            is { } page
            ? TypedResults.Ok(page)
            : caller.Refuse(Refusals.NotFound);

    private static async Task<Results<NoContent, ProblemHttpResult>> MoveMilestone(
        string id,
        string? step,
        MilestoneMoveRequest request,
        Caller caller,
        CampaignCommands commands
    )
    {
        if (!Guid.TryParse(id, out var caseId))
            return caller.Refuse(Refusals.NotFound);
        var refusal = await commands.MoveMilestoneAsync(
            caller.Viewer,
            new CaseId(caseId),
            step,
            request.Milestone,
            request.To,
            request.Reason,
            caller.Aborted
        );
        return caller.NoContentOrRefuse(refusal);
    }

    private static async Task<Results<Ok<BoardView>, ProblemHttpResult>> SetStopped(
        string id,
        string? step,
        bool stop,
        Caller caller,
        CampaignCommands commands,
        CampaignQueries queries
    )
    {
        if (!Guid.TryParse(id, out var caseId))
            return caller.Refuse(Refusals.NotFound);
        if (
            await commands.SetStoppedAsync(caller.Viewer, new CaseId(caseId), step, stop, caller.Aborted) is { } refusal
        )
            return caller.Refuse(refusal);
        return await Board(id, step, null, null, null, null, null, null, null, caller, queries);
    }
}
