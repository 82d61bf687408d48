using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Designing.Descriptions;
using Procedures.Api.Application.Designing.Flowcharts;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Endpoints.Papers;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Designing;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>Lists and reads published procedures, and downloads the description of a published version or a draft.</summary>
internal static class ProcedureEndpoints
{
    public static void MapProcedures(this IEndpointRouteBuilder routes)
    {
        var procedures = routes
            .MapGroup("/api/procedures")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Procedures");
        procedures
            .MapGet("", (Caller caller, ProcedureQueries queries) =>
                TypedResults.Ok(new Page<ProcedureRowView>(queries.List(caller.Viewer, caller.Language), null))
            )
            .Describe("ListProcedures", "List the procedures in force");
        procedures.MapGet("{id}", Get).Describe("GetProcedure", "Get a procedure and whether you can start it");
        procedures
            .MapGet("{id}/flowchart", GetFlowchart)
            .Describe("GetProcedureFlowchart", "Get a procedure's diagram");
        procedures
            .MapGet("{id}/word", DownloadAsync)
            .Describe("DownloadProcedure", "Download a procedure's description as a Word file");
        procedures
            .MapGet("{id}/pdf", DownloadAsync)
            .WithMetadata(PaperFormat.Pdf)
            .Describe("DownloadProcedureAsPdf", "Download a procedure's description as a PDF");

        var pages = routes
            .MapGroup("/procedures/{id}")
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
        pages.MapGet("word", DownloadAsync);
        pages.MapGet("pdf", DownloadAsync).WithMetadata(PaperFormat.Pdf);
    }

    private static async Task<Results<FileStreamHttpResult, ProblemHttpResult>> DownloadAsync(
        string id,
        Caller caller,
        ProcedureDescriptions descriptions,
        bool draft = false
    ) =>
        await descriptions.FindAsync(caller.Viewer, id, draft, caller.Aborted) is { } description
            ? await PaperFiles.DownloadAsync<DescriptionPaper>(
                caller.Http,
                description.Title,
                new() { [nameof(DescriptionPaper.Description)] = description }
            )
            : caller.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<ProcedureView>, ProblemHttpResult>> Get(
        string id,
        Caller caller,
        ProcedureQueries queries,
        int? organisation
    ) => caller.OkOrNotFound(await queries.FindAsync(caller.Viewer, id, caller.Language, organisation));

    private static Results<Ok<FlowchartView>, ProblemHttpResult> GetFlowchart(
        string id,
        Caller caller,
        ProcedureQueries queries
    ) => caller.OkOrNotFound(queries.Flowchart(caller.Viewer, id, caller.Language));
}
