using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <param name="Text">the template text that is being edited; null for the stored text</param>
/// <param name="Case">a case that has such a paper; null for a simulated case</param>
public sealed record TemplateTrialRequest(string? Text, string? Case);

/// <summary>Previews a template before it is saved. Saving it, with its effective date, uses the general routes for overrides.</summary>
internal static class TemplateEndpoints
{
    public static void MapTemplates(this IEndpointRouteBuilder routes)
    {
        var templates = routes
            .MapGroup("/api/rules/template/{key}")
            .RequireAuthorization(Policies.Rules)
            .WithTags("Rules");
        templates.MapPost("try", Preview).Describe("TryTemplate", "Preview a paper with a draft template");
        templates
            .MapGet("cases", (string key, Caller caller, TemplatePreviews previews) =>
                previews.CasesAsync(caller.Viewer, key, caller.Aborted)
            )
            .Describe("ListTemplateCases", "List cases to preview a template with");
    }

    private static async Task<Results<Ok<TemplateTrialView>, ProblemHttpResult>> Preview(
        string key,
        TemplateTrialRequest request,
        Caller caller,
        TemplatePreviews previews
    )
    {
        CaseId? caseId = Guid.TryParse(request.Case, out var id) ? new CaseId(id) : null;
        return caseId is null && !string.IsNullOrEmpty(request.Case)
            ? caller.Refuse(Refusals.NotFound)
            : TypedResults.Ok(
                await previews.PreviewAsync(caller.Viewer, key, request.Text, caseId, caller.Language, caller.Aborted)
            );
    }
}
