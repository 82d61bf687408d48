using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Rules;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Host.Endpoints.Rules;

/// <summary>The calendars over HTTP: everybody reads them, administrators change them.</summary>
internal static class CalendarEndpoints
{
    public static void MapCalendars(this IEndpointRouteBuilder routes)
    {
        var calendars = routes.MapGroup("/api/calendars").WithTags("Calendars");
        calendars
            .MapGet("", Year)
            .Describe("GetCalendar", "The working calendar")
            .RequireAuthorization(Policies.SignedIn);
        calendars
            .MapPost("preview", Preview)
            .Describe("PreviewCalendarChange", "The deadlines that a change of the calendar would move")
            .RequireAuthorization(Policies.Administrator);
        calendars
            .MapPost("", Enter)
            .Describe("ChangeCalendarDay", "Enter a day off or a working day")
            .RequireAuthorization(Policies.Administrator);
        calendars
            .MapDelete("{day}", Remove)
            .Describe("RemoveCalendarDay", "Remove an entered day")
            .RequireAuthorization(Policies.Administrator);
        calendars
            .MapGet("changes/{id}", Change)
            .Describe("GetCalendarChange", "How far the deadlines have followed a change")
            .RequireAuthorization(Policies.Administrator);
    }

    private static async Task<Results<Ok<CalendarView>, ProblemHttpResult>> Year(
        Asking asking,
        CalendarCommands calendars,
        CaseClock clock,
        int? year,
        int? organisation
    ) =>
        await calendars.YearAsync(asking.Viewer, year ?? clock.Today.Year, organisation, asking.Language) is { } view
            ? TypedResults.Ok(view)
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<CalendarPreview>, ProblemHttpResult>> Preview(
        CalendarRequest request,
        Asking asking,
        CalendarCommands calendars
    )
    {
        var (preview, refusal) = await calendars.PreviewAsync(asking.Viewer, request, asking.Language);
        return preview is null ? asking.Refuse(refusal!) : TypedResults.Ok(preview);
    }

    private static async Task<Results<Accepted<CalendarChangeView>, ProblemHttpResult>> Enter(
        CalendarRequest request,
        Asking asking,
        CalendarCommands calendars
    ) => Answer(await calendars.EnterAsync(asking.Viewer, request, asking.Language), asking.Http);

    private static async Task<Results<Accepted<CalendarChangeView>, ProblemHttpResult>> Remove(
        string day,
        int? organisation,
        string? reason,
        Asking asking,
        CalendarCommands calendars
    ) =>
        DateOnly.TryParseExact(day, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var on)
            ? Answer(await calendars.RemoveAsync(asking.Viewer, organisation, on, reason, asking.Language), asking.Http)
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<CalendarChangeView>, ProblemHttpResult>> Change(
        string id,
        Asking asking,
        CalendarCommands calendars
    ) =>
        await calendars.ChangeAsync(id, asking.Language) is { } change
            ? TypedResults.Ok(change)
            : asking.Refuse(Refusals.NotFound);

    private static Results<Accepted<CalendarChangeView>, ProblemHttpResult> Answer(
        (CalendarChangeView? Change, Procedures.Running.Refusal? Refusal) answer,
        HttpContext http
    ) =>
        answer.Change is { } change
            ? TypedResults.Accepted($"/api/calendars/changes/{change.Id}", change)
            : Problems.Of(answer.Refusal!, http);
}
