using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Designing.Rehearsing;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>Publishing over HTTP: what it would change, doing it, undoing it, and the versions so far.</summary>
internal static class PublishingEndpoints
{
    public sealed record PreviewRequest(JsonElement? Definition, Dictionary<string, string>? Mapping);

    /// <param name="Revision">the draft's current revision; any other is refused with 409 <c>stale-draft</c></param>
    /// <param name="Reason">the reason for publishing this version</param>
    /// <param name="Move">the groups of running cases that move to the new version; the others stay on theirs</param>
    /// <param name="Mapping">for cases that move: the replacement for each removed step</param>
    public sealed record PublishRequest(
        [Required] int? Revision,
        [Required] string? Reason,
        CaseGroup[]? Move,
        Dictionary<string, string>? Mapping
    );

    /// <param name="Files">the scenario names from the preview</param>
    public sealed record ScenarioUpdateRequest([Required] int? Revision, string[]? Files);

    /// <param name="Place">the zero-based index of the part; the response gives the number of parts</param>
    /// <param name="Move">a group of running cases to rehearse in place of a new case</param>
    public sealed record RehearsalRequest(
        int? Place = null,
        CaseGroup? Move = null,
        Dictionary<string, string>? Mapping = null
    );

    public sealed record RestoreAnswer(string Id, int Version, int Revision);

    public static void MapPublishing(this RouteGroupBuilder designer)
    {
        var procedure = designer.MapGroup("procedures/{id}").WithTags("Publishing");
        procedure
            .MapPost("publication-preview", Preview)
            .Describe("PreviewPublication", "Preview publishing the draft")
            .WithMetadata(LargeWorkflow.Limit);
        procedure
            .MapPost("scenario-updates", UpdateScenarios)
            .Describe("UpdateScenarios", "Update failing scenarios to match the draft");
        procedure.MapPost("rehearsal", Rehearse).Describe("RehearseDraft", "Rehearse the draft's outcomes");
        procedure.MapPost("publications", Publish).Confirmed().Describe("PublishProcedure", "Publish the draft");
        procedure
            .MapGet("publications/latest", Latest)
            .Describe("GetLatestPublication", "Get the latest publication and the cases it moved");
        procedure
            .MapPost("publications/undo", Undo)
            .Confirmed()
            .Describe("UndoPublication", "Undo the latest publication");
        procedure.MapGet("versions", Versions).Describe("ListVersions", "List a procedure's versions");
        procedure.MapGet("versions/{versionId}/changes", Changes).Describe("CompareVersions", "Compare two versions");
        procedure
            .MapPost("versions/{versionId}/restore", Restore)
            .Describe("RestoreVersion", "Restore an earlier version as the draft");
    }

    private static async Task<Results<Ok<PreviewView>, ProblemHttpResult>> Preview(
        string id,
        PreviewRequest request,
        Caller caller,
        PublishingCommands publishing
    )
    {
        var json = request.Definition is { ValueKind: JsonValueKind.Object } given ? given.GetRawText() : null;
        return caller.OkOrRefuse(
            await publishing.PreviewAsync(
                id,
                json,
                Sorted(request.Mapping),
                caller.Viewer,
                caller.Language,
                caller.Aborted
            )
        );
    }

    /// <summary>
    /// Runs one part of the rehearsal, and also returns the warnings. The <c>scenario</c> of a finding can be sent
    /// to the simulator.
    /// </summary>
    private static async Task<Results<Ok<RehearsalView>, ProblemHttpResult>> Rehearse(
        string id,
        RehearsalRequest request,
        Caller caller,
        PublishingCommands publishing
    ) =>
        caller.OkOrRefuse(
            await publishing.RehearseAsync(
                id,
                request.Place ?? 0,
                request.Move,
                Sorted(request.Mapping),
                caller.Viewer,
                caller.Aborted
            )
        );

    private static async Task<Results<NoContent, ProblemHttpResult>> UpdateScenarios(
        string id,
        ScenarioUpdateRequest request,
        Caller caller,
        PublishingCommands publishing
    )
    {
        var refusal = await publishing.UpdateScenariosAsync(
            id,
            request.Revision,
            request.Files ?? [],
            caller.Viewer,
            caller.Aborted
        );
        return caller.NoContentOrRefuse(refusal);
    }

    private static async Task<Results<Ok<Page<ChangeView>>, ProblemHttpResult>> Changes(
        string id,
        string versionId,
        string? since,
        VersionComparison comparison,
        HttpContext http
    ) =>
        await comparison.BetweenAsync(id, since ?? "", versionId, http.RequestAborted) is { } changes
            ? TypedResults.Ok(new Page<ChangeView>(changes, null))
            : Problems.Create(Refusals.NotFound, http);

    // the migration of cases continues if the browser disconnects, because the request is stored
    /// <summary>
    /// A proven dead end is refused with <c>dead-end</c>. A failing scenario does not block publishing:
    /// <c>publication-preview</c> reports it, and <c>scenario-updates</c> fixes it.
    /// </summary>
    /// <param name="id">the <c>definitionId</c> of the procedure</param>
    private static async Task<Results<Ok<PublicationView>, ProblemHttpResult>> Publish(
        string id,
        PublishRequest request,
        Caller caller,
        PublishingCommands publishing
    ) =>
        caller.OkOrRefuse(
            await publishing.PublishAsync(
                id,
                request.Revision,
                request.Reason,
                [.. request.Move ?? []],
                Sorted(request.Mapping),
                caller.Viewer,
                caller.Language
            )
        );

    /// <summary>Returns no content for a procedure that was never published here: a draft, or a shipped procedure.</summary>
    private static async Task<Results<Ok<PublicationView>, NoContent>> Latest(
        string id,
        PublishingCommands publishing
    ) => await publishing.LatestAsync(id) is { } view ? TypedResults.Ok(view) : TypedResults.NoContent();

    private static async Task<Results<Ok<UndoneView>, ProblemHttpResult>> Undo(
        string id,
        Caller caller,
        PublishingCommands publishing
    ) => caller.OkOrRefuse(await publishing.UndoAsync(id, caller.Viewer, caller.Language));

    private static async Task<Results<Ok<Page<VersionView>>, ProblemHttpResult>> Versions(
        string id,
        Caller caller,
        VersionQueries versions
    ) =>
        await versions.ListAsync(caller.Viewer, id) is { Length: > 0 } all
            ? TypedResults.Ok(new Page<VersionView>(all, null))
            : caller.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<RestoreAnswer>, ProblemHttpResult>> Restore(
        string id,
        string versionId,
        Caller caller,
        DefinitionCommands definitions
    )
    {
        var result = await definitions.RevertAsync(id, version => version.Id == versionId, caller.Viewer);
        return result.Stored is { Version: var draft }
            ? TypedResults.Ok(new RestoreAnswer(draft.Id, draft.Version, draft.Revision))
            : caller.Refuse(result.Refusal!);
    }

    private static ImmutableSortedDictionary<string, string> Sorted(Dictionary<string, string>? mapping) =>
        (mapping ?? []).ToImmutableSortedDictionary(StringComparer.Ordinal);
}
