using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Papers;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>Lists the merge fields of a step's paper and previews it. The workflow may be unsaved.</summary>
internal static class PaperFieldEndpoints
{
    public sealed record DraftPaperRequest([Required] JsonElement? Definition, string? Step);

    public sealed record DraftPaperField(string Path, TextView Label, TextView Group);

    /// <param name="Step">the step that issues the paper</param>
    /// <param name="Index">if there is no step: the paper's index in the procedure's <c>papers</c></param>
    public sealed record DraftPreviewRequest([Required] JsonElement? Definition, string? Step = null, int Index = 0);

    public static void MapPaperFields(this IEndpointRouteBuilder routes)
    {
        var designer = routes
            .MapGroup("/api/designer")
            .RequireAuthorization(Policies.Administrator)
            .WithTags("Designer")
            .WithMetadata(LargeWorkflow.Limit);
        designer
            .MapPost("paper-fields", FieldsOf)
            .Describe("ListDraftPaperFields", "List the fields available to a step's paper");
        designer
            .MapPost("paper-preview", Preview)
            .Describe("PreviewDraftPaper", "Preview a paper for a simulated case");
    }

    private static async Task<Results<Ok<DraftPaperView>, ProblemHttpResult>> Preview(
        DraftPreviewRequest request,
        DraftPapers papers,
        Caller caller
    )
    {
        if (UnsavedWorkflow.Read(request.Definition, out var document) is { } refusal)
            return caller.Refuse(refusal);
        var paper = await papers.PreviewAsync(document!, request.Step, request.Index, caller.Language, caller.Aborted);
        return caller.OkOrNotFound(paper);
    }

    private static Results<Ok<DraftPaperField[]>, ProblemHttpResult> FieldsOf(
        DraftPaperRequest request,
        HttpContext http
    )
    {
        if (UnsavedWorkflow.Read(request.Definition, out var document) is { } refusal)
            return Problems.Create(refusal, http);
        var definition = document!.ToDefinition();
        if (definition.Papers.FirstOrDefault(paper => paper.Of is [var step] && step == request.Step) is not { } paper)
            return Problems.Create(Refusals.NotFound, http);
        var fields = PaperWording.FieldsOf(definition, paper);
        return TypedResults.Ok(
            fields
                .Select(field => new DraftPaperField(
                    field.Path,
                    TextView.From(field.Label),
                    TextView.From(field.Group)
                ))
                .ToArray()
        );
    }
}
