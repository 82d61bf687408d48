using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Figures.Statistics;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Host.Endpoints.Figures;

/// <summary>Statistics of cases over HTTP. Every user gets the counts of the cases that they may see.</summary>
internal static class StatisticsEndpoints
{
    public static void MapStatistics(this IEndpointRouteBuilder routes)
    {
        var statistics = routes.MapGroup("/api/statistics").RequireAuthorization(Policies.SignedIn).WithTags("Figures");
        statistics.MapGet("steps", Steps).Describe("GetStepStatistics", "How long the steps of a procedure take");
        statistics
            .MapGet("step-totals", (string procedure, Asking asking, StepTotals totals) =>
                totals.OfAsync(procedure, asking.Aborted)
            )
            .RequireAuthorization(Policies.Administrator)
            .Describe("GetStepTotals", "Times and late work of each step, over all cases of a procedure");
        statistics
            .MapGet("discipline", async (Asking asking, DisciplineFigures figures) =>
                new Page<DisciplineHalfYear>(
                    await figures.OfProvinceAsync(asking.Viewer, asking.Language, asking.Aborted),
                    null
                )
            )
            .Describe("GetDisciplineFigures", "Sanctions of the province by half-year");
    }

    private static async Task<Results<Ok<StepStatisticsView>, ProblemHttpResult>> Steps(
        string procedure,
        string? version,
        int? organisation,
        string? period,
        Asking asking,
        StepStatistics reads
    ) =>
        await reads.OfAsync(
            asking.Viewer,
            new(procedure, version, organisation, period),
            asking.Language,
            asking.Aborted
        )
            is { } found
            ? TypedResults.Ok(found)
            : asking.Refuse(Refusals.NotFound);
}
