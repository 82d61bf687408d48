using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Operation.Systems;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <param name="Reason">why the procedure should no longer be used for new cases</param>
internal sealed record StopRequest(string? Reason = null);

/// <summary>The routes that the designer needs in addition to Elsa's API. For administrators only.</summary>
internal static class DesignerEndpoints
{
    public static void MapDesigner(this IEndpointRouteBuilder routes)
    {
        var designer = routes
            .MapGroup("/api/designer")
            .RequireAuthorization(Policies.Administrator)
            .WithTags("Designer");
        designer
            .MapGet("vocabulary", GetVocabulary)
            .Describe("GetVocabulary", "List the options available to a workflow")
            .Produces<JsonElement>();
        designer
            .MapGet("patterns", (Patterns patterns) => TypedResults.Ok(new Page<PatternView>(patterns.All, null)))
            .Describe("ListPatterns", "List the patterns for new procedures");
        designer
            .MapPost(
                "procedures/{id}/stop",
                async (string id, StopRequest request, Caller caller, RetirementCommands retiring) =>
                    caller.NoContentOrRefuse(
                        await retiring.RetireAsync(id, request.Reason, ActingUser.From(caller.Viewer))
                    )
            )
            .Describe("RetireProcedure", "Stop using a procedure")
            .WithTags("Publishing");
        designer
            .MapPost("procedures/{id}/use-again", async (string id, Caller caller, RetirementCommands retiring) =>
                caller.NoContentOrRefuse(await retiring.ReinstateAsync(id, ActingUser.From(caller.Viewer)))
            )
            .Describe("UseProcedureAgain", "Put a procedure back into use")
            .WithTags("Publishing");
        designer.MapEditing();
        designer.MapPublishing();
        designer.MapUpdates();
        designer.MapBundles();
    }

    private static IResult GetVocabulary(
        ReferenceDataCache referenceData,
        Connections connections,
        CaseClock clock,
        HttpContext http
    )
    {
        var vocabulary = Vocabulary.Build(
            referenceData.Current.Directory.Known,
            referenceData.Current.Rules,
            referenceData.Current.Competence,
            referenceData.Current.Definitions.PublishedOrSwitchedOff,
            TemplatePreviews.PaperTemplates(referenceData.Current, clock.Today),
            clock.Today
        );
        var systems = connections.Ids.Select(id => new WordView(id, new(connections.NameOf(id))));
        var (bytes, tag) = (vocabulary with { Connections = [.. systems] }).Write();
        return http.JsonOrNotModified(bytes, tag);
    }
}
