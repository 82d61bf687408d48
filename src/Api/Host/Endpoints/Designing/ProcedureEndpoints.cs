using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Designing.Descriptions;
using Procedures.Api.Application.Flowcharts;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Endpoints.Papers;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Designing;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>The published procedures over HTTP.</summary>
internal static class ProcedureEndpoints
{
    public static void MapProcedures(this IEndpointRouteBuilder routes)
    {
        var procedures = routes
            .MapGroup("/api/procedures")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Procedures");
        procedures
            .MapGet("", (Asking asking, ProcedureQueries reads) =>
                TypedResults.Ok(new Page<ProcedureRowView>(reads.List(asking.Viewer, asking.Language), null))
            )
            .Describe("ListProcedures", "The procedures in force");
        procedures.MapGet("{id}", One).Describe("GetProcedure", "A procedure, and whether the caller may start it");
        procedures.MapGet("{id}/flowchart", Drawing).Describe("GetProcedureFlowchart", "A procedure as it is drawn");
        procedures
            .MapGet("{id}/word", Description)
            .Describe("DownloadProcedure", "The description of a procedure as a Word file");
        procedures
            .MapGet("{id}/pdf", Description)
            .WithMetadata(PaperFormat.Pdf)
            .Describe("DownloadProcedureAsPdf", "The description of a procedure as a PDF file");

        var ofPage = routes
            .MapGroup("/procedures/{id}")
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
        ofPage.MapGet("word", Description);
        ofPage.MapGet("pdf", Description).WithMetadata(PaperFormat.Pdf);
    }

    private static async Task<Results<FileStreamHttpResult, ProblemHttpResult>> Description(
        string id,
        Asking asking,
        ProcedureDescriptions descriptions,
        bool draft = false
    ) =>
        await descriptions.OfAsync(asking.Viewer, id, draft, asking.Aborted) is { } description
            ? await PaperFiles.DownloadAsync<DescriptionPaper>(
                asking.Http,
                description.Title,
                new() { [nameof(DescriptionPaper.Description)] = description }
            )
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<ProcedureView>, ProblemHttpResult>> One(
        string id,
        Asking asking,
        ProcedureQueries reads,
        int? organisation
    ) =>
        await reads.OneAsync(asking.Viewer, id, asking.Language, organisation) is { } found
            ? TypedResults.Ok(found)
            : asking.Refuse(Refusals.NotFound);

    private static Results<Ok<FlowchartView>, ProblemHttpResult> Drawing(
        string id,
        Asking asking,
        ProcedureQueries reads
    ) =>
        reads.Flowchart(asking.Viewer, id, asking.Language) is { } found
            ? TypedResults.Ok(found)
            : asking.Refuse(Refusals.NotFound);
}
