using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Campaigns;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Endpoints.Exports;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Host.Endpoints.Campaigns;

/// <summary>Campaigns over HTTP. A campaign is identified by the case that launched it. Every user sees their own units and those below.</summary>
internal static class CampaignEndpoints
{
    public static void MapCampaigns(this IEndpointRouteBuilder routes)
    {
        var campaigns = routes.MapGroup("/api/campaigns").RequireAuthorization(Policies.SignedIn).WithTags("Campaigns");
        campaigns.MapPost("", Open).Describe("OpenCampaign", "Open the case of a campaign").Idempotent();
        campaigns.MapGet("", List).Describe("ListCampaigns", "Campaigns, the latest first");
        campaigns.MapGet("{id}", Board).Describe("GetBoard", "The board of a campaign");
        campaigns.MapGet("{id}/cases", SubCases).Describe("ListSubCases", "The cases behind a number of the board");
        campaigns.MapGet("{id}/excel", Excel).Describe("ExportBoard", "The board as a workbook");
        campaigns
            .MapPost(
                "{id}/stop",
                (string id, string? step, Asking asking, CampaignCommands acts, CampaignQueries reads) =>
                    Stop(id, step, true, asking, acts, reads)
            )
            .Describe("StopCampaign", "Stop opening the cases of a campaign");
        campaigns
            .MapPost(
                "{id}/resume",
                (string id, string? step, Asking asking, CampaignCommands acts, CampaignQueries reads) =>
                    Stop(id, step, false, asking, acts, reads)
            )
            .Describe("ResumeCampaign", "Go on opening the cases of a campaign");
        campaigns.MapPost("{id}/milestones", Move).Describe("MoveMilestone", "Move a milestone to another day");
        campaigns
            .MapGet("{id}/reminders", Reminders)
            .Describe("PreviewReminders", "The reminders that units would get");
        campaigns
            .MapPost("{id}/reminders", Remind)
            .Describe("SendReminders", "Remind units of what they have not reached");
    }

    /// <param name="Milestone">its id</param>
    public sealed record MilestoneMoveRequest(
        [Required] string? Milestone,
        [Required] DateOnly? To,
        [Required] string? Reason
    );

    /// <param name="Units">organisations, each of which gets one mail</param>
    public sealed record RemindRequest(int[]? Units, string? Note);

    public sealed record RemindAnswer(int Sent);

    private static async Task<Results<Ok<Page<CampaignReminderView>>, ProblemHttpResult>> Reminders(
        string id,
        string? step,
        int[]? unit,
        Asking asking,
        CampaignReminders reminders
    ) =>
        Guid.TryParse(id, out var found)
        && await reminders.PreviewAsync(
            asking.Viewer,
            new CaseId(found),
            step,
            unit ?? [],
            asking.Language,
            asking.Aborted
        )
            is { } letters
            ? TypedResults.Ok(new Page<CampaignReminderView>(letters, null))
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<RemindAnswer>, ProblemHttpResult>> Remind(
        string id,
        string? step,
        RemindRequest request,
        Asking asking,
        CampaignReminders reminders
    )
    {
        if (!Guid.TryParse(id, out var found))
            return asking.Refuse(Refusals.NotFound);
        var (sent, refusal) = await reminders.SendAsync(
            asking.Viewer,
            new CaseId(found),
            step,
            request.Units ?? [],
            request.Note,
            asking.Aborted
        );
        return refusal is null ? TypedResults.Ok(new RemindAnswer(sent)) : asking.Refuse(refusal);
    }

    /// <summary>
    /// It works like opening any case. While a campaign of the same procedure runs there, the answer is 409
    /// <c>launched-twice</c>.
    /// </summary>
    private static async Task<Results<Created<CaseView>, ProblemHttpResult>> Open(
        OpenCaseRequest request,
        Asking asking,
        CampaignCommands acts,
        CaseQueries reads
    )
    {
        var result = await acts.OpenAsync(asking.Viewer, request, asking.Idempotency(), asking.Aborted);
        if (result.Refusal is { } refusal)
            return Problems.Of(
                refusal,
                asking.Http,
                result.Other is { } other && await reads.CaseAsync(asking.Viewer, other, asking.Language) is { } open
                    ? new Dictionary<string, object?>
                    {
                        ["case"] = new
                        {
                            open.Id,
                            open.Number,
                            open.Title,
                        },
                    }
                    : null
            );
        return await reads.CaseAsync(asking.Viewer, result.Case!.Value, asking.Language) is { } opened
            ? TypedResults.Created($"/api/campaigns/{opened.Id}", opened)
            : asking.Refuse(Refusals.NotFound);
    }

    private static async Task<Ok<Page<CampaignListView>>> List(Asking asking, CampaignQueries reads, string? cursor) =>
        TypedResults.Ok(await reads.ListAsync(asking.Viewer, cursor, asking.Language, asking.Aborted));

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
        Asking asking,
        CampaignQueries reads
    ) =>
        Guid.TryParse(id, out var found)
        && await reads.BoardAsync(
            asking.Viewer,
            new CaseId(found),
            step,
            unit,
            cursor,
            asking.Language,
            new UnitFilter(kind, area, mark) { Only = only, Procedure = procedure },
            asking.Aborted
        )
            is { } board
            ? TypedResults.Ok(board)
            : asking.Refuse(Refusals.NotFound);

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
        Asking asking,
        CampaignQueries reads
    ) =>
        Guid.TryParse(id, out var found)
        && await reads.SubCasesAsync(
            asking.Viewer,
            new CaseId(found),
            step,
            unit,
            new SubCaseFilter(
                show ?? SubCaseFilter.All,
                cursor,
                new(kind, area, mark) { Only = only, Procedure = procedure }
            ),
            asking.Language,
            asking.Aborted
        )
            is { } page
            ? TypedResults.Ok(page)
            : asking.Refuse(Refusals.NotFound);

    /// <summary>The same as <c>POST /api/lists/campaign/excel</c>.</summary>
    private static Task<Results<FileStreamHttpResult, ProblemHttpResult>> Excel(
        string id,
        string? purpose,
        Asking asking,
        TakenLists lists
    ) =>
        ListEndpoints.AnswerAsync(
            BoardList.Campaign,
            new([
                KeyValuePair.Create(BoardList.Campaign, (string?)id),
                .. asking.Http.Request.Query.Select(pair =>
                    KeyValuePair.Create(pair.Key, (string?)pair.Value.ToString())
                ),
            ]),
            purpose,
            asking,
            lists
        );

    private static async Task<Results<NoContent, ProblemHttpResult>> Move(
        string id,
        string? step,
        MilestoneMoveRequest request,
        Asking asking,
        CampaignCommands acts
    ) =>
        !Guid.TryParse(id, out var found) ? asking.Refuse(Refusals.NotFound)
        : await acts.MoveAsync(
            asking.Viewer,
            new CaseId(found),
            step,
            request.Milestone,
            request.To,
            request.Reason,
            asking.Aborted
        )
            is { } refusal
            ? asking.Refuse(refusal)
        : TypedResults.NoContent();

    private static async Task<Results<Ok<BoardView>, ProblemHttpResult>> Stop(
        string id,
        string? step,
        bool stop,
        Asking asking,
        CampaignCommands acts,
        CampaignQueries reads
    )
    {
        if (!Guid.TryParse(id, out var found))
            return asking.Refuse(Refusals.NotFound);
        if (await acts.StopAsync(asking.Viewer, new CaseId(found), step, stop, asking.Aborted) is { } refusal)
            return asking.Refuse(refusal);
        return await Board(id, step, null, null, null, null, null, null, null, asking, reads);
    }
}
