using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Register.Records;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Register.Records;

/// <summary>The records of the kinds that an office defines. Every user gets those that they may see.</summary>
internal static class RecordEndpoints
{
    public static void MapRecords(this IEndpointRouteBuilder routes)
    {
        var group = routes
            .MapGroup("/api/units/{id:int}/records")
            .RefusesUnknownParameters()
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Records");
        group
            .MapGet("", ListKinds)
            .Describe("GetRecordFigures", "List the kinds of record a unit uses, with their figures");
        group.MapGet("{record}", List).Describe("ListRecords", "List records by kind or by figure");
    }

    private static async Task<Results<Ok<IReadOnlyList<RecordBookView>>, ProblemHttpResult>> ListKinds(
        int id,
        string? period,
        Caller caller,
        RecordQueries records
    ) => caller.OkOrNotFound(await records.ReportsAsync(caller.Viewer, id, period, caller.Language, caller.Aborted));

    private static async Task<Results<Ok<RecordListView>, ProblemHttpResult>> List(
        int id,
        string record,
        string? period,
        int? figure,
        int? cursor,
        Caller caller,
        RecordQueries records
    ) =>
        caller.OkOrNotFound(
            await records.ListAsync(
                caller.Viewer,
                new(id, record, period, figure, cursor),
                caller.Language,
                caller.Aborted
            )
        );
}
