using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Host.Endpoints.Papers;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Meetings.Sittings;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Meetings.Sittings;

/// <summary>The agenda of a sitting. Its steps are completed like all others.</summary>
internal static class SittingEndpoints
{
    public static void MapSittings(this IEndpointRouteBuilder routes)
    {
        var agenda = routes
            .MapGroup("/api/cases/{id:guid}/agenda")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Meetings");
        agenda.MapGet("", GetAgenda).Describe("GetAgenda", "List a sitting's agenda items and results");
        agenda
            .MapGet("waiting", ListWaitingVotes)
            .Describe("ListWaitingVotes", "List the votes you can add to the agenda");
        agenda.MapPost("", Add).Describe("AddToAgenda", "Add votes to an agenda that has already been sent");

        var pack = routes
            .MapGroup("/cases/{id:guid}/agenda/pack")
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
        pack.MapGet("word", DownloadPack);
        pack.MapGet("pdf", DownloadPack).WithMetadata(PaperFormat.Pdf);
    }

    private static async Task<Results<FileStreamHttpResult, NotFound>> DownloadPack(
        Guid id,
        Caller caller,
        SittingPacks packs
    )
    {
        if (await packs.FindAsync(caller.Viewer, new(id)) is not { } pack)
            return TypedResults.NotFound();
        return await PaperFiles.DownloadAsync<SittingPack>(
            caller.Http,
            $"Tài liệu họp {pack.Agenda.Case.Number}",
            new() { [nameof(SittingPack.Pack)] = pack }
        );
    }

    private static async Task<Results<Ok<SittingAgendaView>, ProblemHttpResult>> GetAgenda(
        Guid id,
        Caller caller,
        SittingQueries sittings
    ) => caller.OkOrNotFound(await sittings.AgendaAsync(caller.Viewer, new(id), caller.Language));

    private static async Task<Results<Ok<WaitingVotesView>, ProblemHttpResult>> ListWaitingVotes(
        Guid id,
        Caller caller,
        SittingQueries sittings
    ) => caller.OkOrNotFound(await sittings.WaitingAsync(caller.Viewer, new(id), caller.Language));

    private static async Task<Results<Ok<SittingAgendaView>, ProblemHttpResult>> Add(
        Guid id,
        AddItemsRequest request,
        Caller caller,
        SittingCommands commands,
        SittingQueries sittings
    ) =>
        await commands.AddAsync(caller.Viewer, new(id), request) is { } refusal
            ? caller.Refuse(refusal)
            : await GetAgenda(id, caller, sittings);
}
