using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <param name="Text">the template as it is being written; null: as it stands</param>
/// <param name="Case">a case that has such a paper; null: one that never was</param>
public sealed record TemplateTrialRequest(string? Text, string? Case);

/// <summary>Trying a template before it is entered. What is entered, and from which day, goes over the routes of all that an office writes.</summary>
internal static class TemplateEndpoints
{
    public static void MapTemplates(this IEndpointRouteBuilder routes)
    {
        var templates = routes
            .MapGroup("/api/rules/template/{key}")
            .RequireAuthorization(Policies.Rules)
            .WithTags("Rules");
        templates.MapPost("try", Try).Describe("TryTemplate", "Print a paper with a template that is being written");
        templates
            .MapGet("cases", (string key, Asking asking, TemplateTrials trials, HttpContext http) =>
                trials.CasesAsync(asking.Viewer, key, http.RequestAborted)
            )
            .Describe("ListTemplateCases", "Cases on which a template can be tried");
    }

    private static async Task<Results<Ok<TemplateTrialView>, ProblemHttpResult>> Try(
        string key,
        TemplateTrialRequest request,
        Asking asking,
        TemplateTrials trials,
        HttpContext http
    )
    {
        CaseId? on = Guid.TryParse(request.Case, out var id) ? new CaseId(id) : null;
        return on is null && !string.IsNullOrEmpty(request.Case)
            ? Problems.Of(Refusals.NotFound, http)
            : TypedResults.Ok(
                await trials.OfAsync(asking.Viewer, key, request.Text, on, asking.Language, http.RequestAborted)
            );
    }
}
