using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Meetings;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Meetings;

/// <summary>Figures about the meetings of cells. Every user gets the counts of what they may see.</summary>
internal static class MeetingEndpoints
{
    public static void MapMeetings(this IEndpointRouteBuilder routes) =>
        routes
            .MapGroup("/api/meetings")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Meetings")
            .RefusesUnknownParameters()
            .MapGet("figures", Figures)
            .Describe("GetMeetingFigures", "Get cell meeting statistics");

    /// <param name="year">the default is the case clock's current year</param>
    private static async Task<Ok<MeetingFiguresView>> Figures(
        int? year,
        int? organisation,
        Caller caller,
        MeetingFigures figures
    ) =>
        TypedResults.Ok(
            await figures.CountAsync(
                caller.Viewer,
                QueryValues.Year(year, caller.Viewer.Today),
                caller.Language,
                organisation is { } unit ? new OrganisationId(unit) : null,
                caller.Aborted
            )
        );
}
