using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Reports.Leading.UnitFollowUps;
using Procedures.Api.Host.Endpoints.Papers;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Reports.Leading;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Host.Endpoints.Reports.Leading;

/// <summary>Leaders' overviews, briefs and follow-ups on figures. Everybody may ask about their own units.</summary>
internal static class LeadingEndpoints
{
    public static void MapLeading(this IEndpointRouteBuilder routes)
    {
        var api = routes.MapGroup("/api").RequireAuthorization(Policies.SignedIn).WithTags("Figures");
        api.MapGet("units/{id:int}", GetUnitOverview)
            .Describe("GetUnitOverview", "Compare a unit's figures with its parent's over twelve months");
        api.MapGet("units/{id:int}/urge", PreviewFollowUp)
            .Describe("PreviewFigureUrging", "List a unit's figures to follow up, and who to contact");
        api.MapPost("units/{id:int}/urge", FollowUp).Describe("UrgeAboutFigures", "Follow up on a unit's figures");
        api.MapGet("late", ListOverdue)
            .Describe("ListLateWork", "List overdue work items with assignees and their replies")
            .WithTags("Overdue work");
        api.MapGet("brief", GetBrief).Describe("GetBrief", "Get a leader's current weekly brief");
        var files = routes.MapGroup("/brief").RequireAuthorization(Policies.SignedIn).ExcludeFromDescription();
        files.MapGet("word", DownloadBrief);
        files.MapGet("pdf", DownloadBrief).WithMetadata(PaperFormat.Pdf);
    }

    private static async Task<Results<Ok<UnitPageView>, ProblemHttpResult>> GetUnitOverview(
        int id,
        Caller caller,
        UnitQueries units
    ) => caller.OkOrNotFound(await units.PageAsync(caller.Viewer, id, caller.Language));

    /// <param name="figure"><c>board</c> or <c>records/{kind}</c> adds those figures</param>
    /// <param name="period"><c>2026</c>, <c>2026-H1</c> or <c>2026-01-01..2026-11-20</c></param>
    private static async Task<Results<Ok<FigureFollowUpPreview>, ProblemHttpResult>> PreviewFollowUp(
        int id,
        string? figure,
        string? period,
        Caller caller,
        FigureFollowUps followUps
    ) => caller.OkOrNotFound(await followUps.PreviewAsync(caller.Viewer, new(id, figure, period), caller.Language));

    /// <param name="figure"><c>board</c> or <c>records/{kind}</c> adds those figures</param>
    /// <param name="period"><c>2026</c>, <c>2026-H1</c> or <c>2026-01-01..2026-11-20</c></param>
    private static async Task<Results<NoContent, ProblemHttpResult>> FollowUp(
        int id,
        string? figure,
        string? period,
        FigureFollowUpRequest body,
        Caller caller,
        FigureFollowUps followUps
    ) => caller.NoContentOrRefuse(await followUps.SendAsync(caller.Viewer, new(id, figure, period), body));

    private static async Task<Results<Ok<LateListView>, ProblemHttpResult>> ListOverdue(
        int? organisation,
        int? holder,
        string? cursor,
        Caller caller,
        OverdueQueries overdue
    )
    {
        if (overdue.FilterFor(caller.Viewer, organisation) is not { } unitFilter)
            return caller.Refuse(Refusals.NotFound);
        var filter = unitFilter with { Holder = holder is { } id ? new PersonId(id) : null };
        return TypedResults.Ok(await overdue.ListAsync(caller.Viewer, filter, cursor, caller.Language));
    }

    private static async Task<Results<Ok<Brief>, ProblemHttpResult>> GetBrief(Caller caller, Briefs briefs) =>
        await briefs.FindAsync(caller.Viewer, caller.Language) is { } found
            ? TypedResults.Ok(found.Brief)
            : caller.Refuse(Refusals.NotFound);

    private static async Task<Results<FileStreamHttpResult, NotFound>> DownloadBrief(Caller caller, Briefs briefs)
    {
        if (await briefs.FindAsync(caller.Viewer, caller.Language) is not var (brief, situation))
            return TypedResults.NotFound();
        return await PaperFiles.DownloadAsync<BriefPaper>(
            caller.Http,
            $"{brief.Unit} {brief.Week}",
            new() { [nameof(BriefPaper.Brief)] = brief, [nameof(BriefPaper.Situation)] = situation }
        );
    }
}
