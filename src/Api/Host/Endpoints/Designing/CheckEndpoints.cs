using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Http.Metadata;
using Procedures.Api.Application.Designing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>
/// Runs the checks that need the host's data: rules in force, competence and templates.
/// The designer calls it shortly after each edit.
/// </summary>
internal static class CheckEndpoints
{
    public sealed record CheckRequest([Required] JsonElement? Definition);

    public sealed record CheckAnswer(IReadOnlyList<CheckView> Problems);

    public static void MapChecks(this IEndpointRouteBuilder routes) =>
        routes
            .MapPost("/api/designer/checks", Run)
            .Describe("CheckDrawing", "Check a workflow for problems")
            .RequireAuthorization(Policies.Administrator)
            .WithTags("Designer")
            .WithMetadata(LargeWorkflow.Limit);

    private static Results<Ok<CheckAnswer>, ProblemHttpResult> Run(
        CheckRequest request,
        DraftChecks checks,
        HttpContext http
    )
    {
        if (UnsavedWorkflow.Read(request.Definition, out var document) is { } refusal)
            return Problems.Create(refusal, http);
        return TypedResults.Ok(new CheckAnswer([.. checks.Defects(document!).Select(CheckView.From)]));
    }
}

/// <summary>A workflow may be larger than an ordinary body.</summary>
internal sealed class LargeWorkflow : IRequestSizeLimitMetadata
{
    public static readonly LargeWorkflow Limit = new();
    public long? MaxRequestBodySize => 20 * 1024 * 1024;
}
