using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <param name="Text">the template text that is being edited; null for the stored text</param>
/// <param name="Case">a case that has such a paper; null for a simulated case</param>
public sealed record TemplateTrialRequest(string? Text, string? Case);

/// <summary>Previews a template before it is saved. Saving it, with its first day, uses the general routes for overrides.</summary>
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
            .MapGet("cases", (string key, Asking asking, TemplateTrials trials) =>
                trials.CasesAsync(asking.Viewer, key, asking.Aborted)
            )
            .Describe("ListTemplateCases", "Cases on which a template can be tried");
    }

    private static async Task<Results<Ok<TemplateTrialView>, ProblemHttpResult>> Try(
        string key,
        TemplateTrialRequest request,
        Asking asking,
        TemplateTrials trials
    )
    {
        CaseId? on = Guid.TryParse(request.Case, out var id) ? new CaseId(id) : null;
        return on is null && !string.IsNullOrEmpty(request.Case)
            ? asking.Refuse(Refusals.NotFound)
            : TypedResults.Ok(
                await trials.OfAsync(asking.Viewer, key, request.Text, on, asking.Language, asking.Aborted)
            );
    }
}
