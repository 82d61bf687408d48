using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Reports.Home;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Figures;

namespace Procedures.Api.Host.Endpoints.Reports.Figures;

/// <summary>The board over HTTP. Every user gets the figures of their own organisation and those below.</summary>
internal static class FigureEndpoints
{
    /// <param name="Number">null removes the current value</param>
    /// <param name="Source">the source of the number</param>
    /// <param name="Kind"><c>target</c>, or <c>typed</c> for a number that is entered by hand</param>
    /// <param name="Period"><c>2026</c>, <c>2026-H1</c> or <c>2026-01-01..2026-11-20</c></param>
    public sealed record FigureEntryRequest(
        int Unit,
        string Kind,
        string Figure,
        string Period,
        long? Number,
        string? Source
    );

    public static void MapFigures(this IEndpointRouteBuilder routes)
    {
        var figures = routes
            .MapGroup("/api/figures")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Figures")
            .RefusesUnknownParameters();
        figures.MapGet("", GetBoard).Describe("GetFigures", "Get an organisation's figures");
        figures.MapGet("list/{figure}", List).Describe("ListBehindFigure", "List the items behind a figure");
        figures.MapPost("entries", Write).Describe("EnterFigure", "Enter a target or a number");
        routes
            .MapGet("/api/home", GetHome)
            .Describe("GetHome", "Get a leader's dashboard")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Figures");
    }

    /// <param name="period"><c>2026</c>, <c>2026-H1</c> or <c>2026-01-01..2026-11-20</c></param>
    /// <param name="by">splits the members by <c>unit</c>, <c>kind</c> or <c>area</c></param>
    private static async Task<Results<Ok<FigureBoardView>, ProblemHttpResult>> GetBoard(
        int? unit,
        string? period,
        string? by,
        Caller caller,
        FigureQueries figures
    ) =>
        caller.OkOrNotFound(
            await figures.BoardAsync(caller.Viewer, new FigureQuery(unit, period, by), caller.Language, caller.Aborted)
        );

    /// <param name="period"><c>2026</c>, <c>2026-H1</c> or <c>2026-01-01..2026-11-20</c></param>
    /// <param name="figure">the id of a figure on the board</param>
    /// <param name="missing"><c>true</c> lists the eligible items that are not counted</param>
    private static async Task<Results<Ok<FigureListView>, ProblemHttpResult>> List(
        string figure,
        int? unit,
        string? period,
        bool? missing,
        string? cursor,
        Caller caller,
        FigureLists lists
    ) =>
        caller.OkOrNotFound(
            await lists.FindAsync(
                caller.Viewer,
                figure,
                unit,
                period,
                missing == true,
                cursor,
                caller.Language,
                cancel: caller.Aborted
            )
        );

    private static async Task<Results<Ok<HomeView>, ProblemHttpResult>> GetHome(Caller caller, HomeQueries home) =>
        caller.OkOrNotFound(await home.FindAsync(caller.Viewer, caller.Language, caller.Aborted));

    private static async Task<Results<NoContent, ProblemHttpResult>> Write(
        FigureEntryRequest request,
        Caller caller,
        FigureEntries entries
    )
    {
        if (
            request.Kind is not (FigureEntry.Target or FigureEntry.Typed)
            || FormPeriods.Parse(request.Period) is not { } period
            || request.Figure is not { Length: > 0 and <= 60 }
        )
            return caller.Refuse(Refusals.BadRequest);
        return caller.NoContentOrRefuse(
            await entries.AddAsync(
                caller.Viewer,
                new(request.Unit),
                request.Kind,
                request.Figure,
                period,
                request.Number,
                request.Source ?? "",
                caller.Aborted
            )
        );
    }
}
