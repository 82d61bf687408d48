using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Figures.Statistics;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;

namespace Procedures.Api.Host.Endpoints.Figures;

/// <summary>Statistics of cases over HTTP. Every user gets the counts of the cases that they may see.</summary>
internal static class StatisticsEndpoints
{
    public static void MapStatistics(this IEndpointRouteBuilder routes)
    {
        var statistics = routes.MapGroup("/api/statistics").RequireAuthorization(Policies.SignedIn).WithTags("Figures");
        statistics.MapGet("steps", Steps).Describe("GetStepStatistics", "Get processing times for a procedure's steps");
        statistics
            .MapGet("step-totals", (string procedure, Caller caller, StepTotals totals) =>
                totals.OfAsync(procedure, caller.Aborted)
            )
            .RequireAuthorization(Policies.Administrator)
            .Describe("GetStepTotals", "Get times and overdue counts by step, across all of a procedure's cases");
        statistics
            .MapGet("discipline", async (Caller caller, DisciplineFigures figures) =>
                new Page<DisciplineHalfYear>(
                    await figures.OfProvinceAsync(caller.Viewer, caller.Language, caller.Aborted),
                    null
                )
            )
            .Describe("GetDisciplineFigures", "Get the province's sanctions by half-year");
    }

    private static async Task<Results<Ok<StepStatisticsView>, ProblemHttpResult>> Steps(
        string procedure,
        string? version,
        int? organisation,
        string? period,
        Caller caller,
        StepStatistics queries
    ) =>
        caller.OkOrNotFound(
            await queries.OfAsync(
                caller.Viewer,
                new(procedure, version, organisation, period),
                caller.Language,
                caller.Aborted
            )
        );
}
