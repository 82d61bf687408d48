using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Leading;
using Procedures.Api.Application.Leading.FigureUrgings;
using Procedures.Api.Host.Endpoints.Papers;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Leading;
using Procedures.Api.Storage.Leading;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Host.Endpoints.Leading;

/// <summary>What leaders read, over HTTP. Everybody may ask about their own units.</summary>
internal static class LeadingEndpoints
{
    public static void MapLeading(this IEndpointRouteBuilder routes)
    {
        var api = routes.MapGroup("/api").RequireAuthorization(Policies.SignedIn).WithTags("Figures");
        api.MapGet("units/{id:int}", Unit)
            .Describe("GetUnitOverview", "A unit's figures beside its parent's, over twelve months");
        api.MapGet("units/{id:int}/urge", PreviewUrging)
            .Describe("PreviewFigureUrging", "The figures of a unit that can be followed up, and with whom");
        api.MapPost("units/{id:int}/urge", Urge).Describe("UrgeAboutFigures", "Follow up figures of a unit");
        api.MapGet("late", Late)
            .Describe("ListLateWork", "Overdue work with its assignees and their answers")
            .WithTags("Overdue work");
        api.MapGet("brief", Brief).Describe("GetBrief", "A leader's weekly brief as it stands now");
        var files = routes.MapGroup("/brief").RequireAuthorization(Policies.SignedIn).ExcludeFromDescription();
        files.MapGet("word", BriefAsFile);
        files.MapGet("pdf", BriefAsFile).WithMetadata(PaperFormat.Pdf);
    }

    private static async Task<Results<Ok<UnitPageView>, ProblemHttpResult>> Unit(
        int id,
        Asking asking,
        UnitQueries units
    ) =>
        await units.PageAsync(asking.Viewer, id, asking.Language) is { } view
            ? TypedResults.Ok(view)
            : asking.Refuse(Refusals.NotFound);

    /// <param name="figure"><c>board</c> or <c>records/{kind}</c> adds those figures</param>
    /// <param name="period"><c>2026</c>, <c>2026-H1</c> or <c>2026-01-01..2026-11-20</c></param>
    private static async Task<Results<Ok<FigureUrgingPreview>, ProblemHttpResult>> PreviewUrging(
        int id,
        string? figure,
        string? period,
        Asking asking,
        FigureUrging urging
    ) =>
        await urging.PreviewAsync(asking.Viewer, new(id, figure, period), asking.Language) is { } preview
            ? TypedResults.Ok(preview)
            : asking.Refuse(Refusals.NotFound);

    /// <param name="figure"><c>board</c> or <c>records/{kind}</c> adds those figures</param>
    /// <param name="period"><c>2026</c>, <c>2026-H1</c> or <c>2026-01-01..2026-11-20</c></param>
    private static async Task<Results<NoContent, ProblemHttpResult>> Urge(
        int id,
        string? figure,
        string? period,
        FigureUrgingRequest body,
        Asking asking,
        FigureUrging urging
    ) =>
        await urging.SendAsync(asking.Viewer, new(id, figure, period), body) is { } refusal
            ? asking.Refuse(refusal)
            : TypedResults.NoContent();

    private static async Task<Results<Ok<LateListView>, ProblemHttpResult>> Late(
        int? organisation,
        int? holder,
        string? cursor,
        Asking asking,
        LateQueries late
    )
    {
        if (late.FilterFor(asking.Viewer, organisation) is not { } ofUnit)
            return asking.Refuse(Refusals.NotFound);
        var filter = ofUnit with { Holder = holder is { } id ? new PersonId(id) : null };
        return TypedResults.Ok(await late.ListAsync(asking.Viewer, filter, cursor, asking.Language));
    }

    private static async Task<Results<Ok<Brief>, ProblemHttpResult>> Brief(Asking asking, Briefs briefs) =>
        await briefs.OfAsync(asking.Viewer, asking.Language) is { } found
            ? TypedResults.Ok(found.Brief)
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<FileStreamHttpResult, NotFound>> BriefAsFile(Asking asking, Briefs briefs)
    {
        if (await briefs.OfAsync(asking.Viewer, asking.Language) is not var (brief, situation))
            return TypedResults.NotFound();
        return await PaperFiles.DownloadAsync<BriefPaper>(
            asking.Http,
            $"{brief.Unit} {brief.Week}",
            new() { [nameof(BriefPaper.Brief)] = brief, [nameof(BriefPaper.Situation)] = situation }
        );
    }
}
