using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Meetings.Ratings;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Meetings.Ratings;

/// <summary>Ratings over HTTP. Every user gets the counts and lists of their own units and those below.</summary>
internal static class RatingEndpoints
{
    public static void MapRatings(this IEndpointRouteBuilder routes)
    {
        var ratings = routes
            .MapGroup("/api/ratings")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Ratings")
            .RefusesUnknownParameters();
        ratings.MapGet("", List).Describe("ListRatings", "List the ratings behind a figure");
        ratings.MapGet("figures", Figures).Describe("GetRatingFigures", "Get rating totals for a year");
        ratings.MapGet("due", Due).Describe("ListDueAwards", "List those who may qualify for an award");
    }

    /// <param name="by">unit, level, kind or area</param>
    /// <param name="object"><c>member</c>, <c>leader</c>, <c>collective</c> or <c>organisation</c></param>
    /// <param name="only">one group, such as <c>kind:commune</c></param>
    private static async Task<Results<Ok<RatingFiguresView>, ProblemHttpResult>> Figures(
        int? year,
        string? @object,
        int? unit,
        string? only,
        string? by,
        Caller caller,
        RatingFigures figures
    ) =>
        caller.OkOrNotFound(
            await figures.CountAsync(
                caller.Viewer,
                QueryOf(caller, year, @object, unit, only),
                RatingFigures.ParseRowGrouping(by),
                caller.Language,
                caller.Aborted
            )
        );

    /// <param name="object"><c>member</c>, <c>leader</c>, <c>collective</c> or <c>organisation</c></param>
    /// <param name="only">one group, such as <c>kind:commune</c></param>
    private static async Task<Results<Ok<Page<RatingView>>, ProblemHttpResult>> List(
        int? year,
        string? @object,
        int? unit,
        string? only,
        string? grade,
        bool? underReview,
        string? cursor,
        Caller caller,
        RatingLists lists
    ) =>
        caller.OkOrNotFound(
            await lists.FindAsync(
                caller.Viewer,
                QueryOf(caller, year, @object, unit, only),
                grade,
                underReview ?? false,
                cursor,
                caller.Language,
                caller.Aborted
            )
        );

    /// <summary>The <c>award.run</c> rule sets how many years of excellent ratings are required.</summary>
    private static async Task<Results<Ok<Page<DueAwardView>>, ProblemHttpResult>> Due(
        int? year,
        int? unit,
        string? cursor,
        Caller caller,
        RatingLists lists
    ) =>
        caller.OkOrNotFound(
            await lists.ListDueAwardsAsync(
                caller.Viewer,
                QueryOf(caller, year, null, unit, null),
                cursor,
                caller.Language,
                caller.Aborted
            )
        );

    /// <summary>The default is the case clock's current year.</summary>
    private static RatingQuery QueryOf(Caller caller, int? year, string? @object, int? unit, string? only) =>
        RatingQuery.Read(year, @object, unit, only, caller.Viewer.Today);
}
