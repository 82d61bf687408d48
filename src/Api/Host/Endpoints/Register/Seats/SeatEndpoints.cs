using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Register.Seats;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Register.Seats;

/// <summary>The members of bodies, for administrators and for the organisation officers at or above the body.</summary>
internal static class SeatEndpoints
{
    public sealed record SeatRequest(
        [Required] int? Organisation,
        [Required] string? Body,
        [Required] int? Person,
        DateOnly? From,
        DateOnly? To
    );

    /// <param name="Replaces">the seats to remove, each with its start date. To correct a seat, list it here and assign it again</param>
    /// <param name="Reason">required if a seat is replaced</param>
    public sealed record SeatChangeRequest(SeatRequest?[]? Seats, SeatRequest?[]? Replaces, string? Reason);

    public static void MapSeats(this IEndpointRouteBuilder routes)
    {
        var seats = routes.MapGroup("/api/seats").RequireAuthorization(Policies.SignedIn).WithTags("Organisations");
        seats.MapGet("", List).Describe("ListSeats", "List current and former members of an organisation's bodies");
        seats.MapPost("", Save).Describe("SaveSeats", "Assign, correct or remove seats").Idempotent();
        seats
            .MapGet("suggestions", ListSuggestions)
            .Describe("ListSuggestedSeats", "List the seats found in imported lists");
    }

    private static Results<Ok<Page<SeatView>>, ProblemHttpResult> List(
        int? organisation,
        Caller caller,
        SeatQueries queries
    ) =>
        queries.Find(caller.Viewer, new(organisation ?? 0), caller.Language) is { } found
            ? TypedResults.Ok(new Page<SeatView>([.. found.Seats], null))
            : caller.Refuse(Refusal.NotAllowed);

    private static async Task<Ok<Page<SeatView>>> ListSuggestions(
        int? organisation,
        Caller caller,
        SeatSuggestions suggestions
    )
    {
        OrganisationId? within = organisation is { } id ? new OrganisationId(id) : null;
        var bodies = await suggestions.ListAsync(caller.Viewer, within, caller.Language);
        return TypedResults.Ok(new Page<SeatView>([.. bodies.SelectMany(body => body.Seats)], null));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Save(
        SeatChangeRequest request,
        Caller caller,
        SeatCommands commands
    )
    {
        var change = new SeatChange(EntriesOf(request.Seats), EntriesOf(request.Replaces), request.Reason);
        return caller.NoContentOrRefuse(await commands.SaveAsync(caller.Viewer, change, caller.Idempotency()));
    }

    private static ImmutableArray<SeatEntry> EntriesOf(SeatRequest?[]? seats) =>
        [.. (seats ?? []).OfType<SeatRequest>().Select(EntryOf)];

    private static SeatEntry EntryOf(SeatRequest seat) =>
        new(new(seat.Organisation ?? 0), seat.Body ?? "", new(seat.Person ?? 0), seat.From ?? default, seat.To);
}
