using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Rules;

/// <summary>The calendars over HTTP: everybody reads them, administrators change them.</summary>
internal static class CalendarEndpoints
{
    public static void MapCalendars(this IEndpointRouteBuilder routes)
    {
        var reading = routes.MapGroup("/api/calendars").RequireAuthorization(Policies.SignedIn).WithTags("Calendars");
        var editing = routes
            .MapGroup("/api/calendars")
            .RequireAuthorization(Policies.Administrator)
            .WithTags("Calendars");
        reading.MapGet("", GetYear).Describe("GetCalendar", "Get the working calendar");
        editing
            .MapPost("preview", Preview)
            .Describe("PreviewCalendarChange", "Preview how a calendar change affects deadlines");
        editing.MapPost("", Enter).Describe("ChangeCalendarDay", "Add a holiday or a working day");
        editing.MapDelete("{day}", Remove).Describe("RemoveCalendarDay", "Remove a calendar entry");
        editing
            .MapGet("changes/{id}", GetChange)
            .Describe("GetCalendarChange", "Get the progress of a deadline recalculation");
    }

    private static async Task<Results<Ok<CalendarView>, ProblemHttpResult>> GetYear(
        Caller caller,
        CalendarCommands calendars,
        CaseClock clock,
        int? year,
        int? organisation
    ) =>
        caller.OkOrNotFound(
            await calendars.YearAsync(caller.Viewer, QueryValues.Year(year, clock.Today), organisation, caller.Language)
        );

    private static async Task<Results<Ok<CalendarPreview>, ProblemHttpResult>> Preview(
        CalendarRequest request,
        Caller caller,
        CalendarCommands calendars
    ) => caller.OkOrRefuse(await calendars.PreviewAsync(caller.Viewer, request, caller.Language));

    private static async Task<Results<Accepted<CalendarChangeView>, ProblemHttpResult>> Enter(
        CalendarRequest request,
        Caller caller,
        CalendarCommands calendars
    ) => ResultOf(await calendars.EnterAsync(caller.Viewer, request, caller.Language), caller.Http);

    private static async Task<Results<Accepted<CalendarChangeView>, ProblemHttpResult>> Remove(
        string day,
        int? organisation,
        string? reason,
        Caller caller,
        CalendarCommands calendars
    ) =>
        Dates.ParseIsoOrNull(day) is { } date
            ? ResultOf(
                await calendars.RemoveAsync(caller.Viewer, organisation, date, reason, caller.Language),
                caller.Http
            )
            : caller.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<CalendarChangeView>, ProblemHttpResult>> GetChange(
        string id,
        Caller caller,
        CalendarCommands calendars
    ) => caller.OkOrNotFound(await calendars.FindChangeAsync(id, caller.Language));

    private static Results<Accepted<CalendarChangeView>, ProblemHttpResult> ResultOf(
        Result<CalendarChangeView> change,
        HttpContext http
    ) =>
        change.IsRefused
            ? Problems.Create(change.Refusal, http)
            : TypedResults.Accepted($"/api/calendars/changes/{change.Value.Id}", change.Value);
}
