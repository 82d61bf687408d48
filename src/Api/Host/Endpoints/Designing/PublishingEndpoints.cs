using System.Collections.Immutable;
using System.Text.Json;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>Publishing over HTTP: what it would change, doing it, undoing it, and the versions so far.</summary>
internal static class PublishingEndpoints
{
    public sealed record PreviewRequest(JsonElement? Definition, Dictionary<string, string>? Mapping);

    public sealed record PublishRequest(
        int? Revision,
        string? Reason,
        CaseGroup[]? Move,
        Dictionary<string, string>? Mapping
    );

    public sealed record VersionView(
        string Id,
        int Version,
        string State,
        string Author,
        DateTimeOffset At,
        string? Reason,
        int Cases,
        int Open,
        int Revision
    );

    /// <param name="Files">the names of the scenarios, as the preview gives them</param>
    public sealed record ScenarioUpdateRequest(int? Revision, string[]? Files);

    public sealed record RestoreAnswer(string Id, int Version, int Revision);

    public static void MapPublishing(this RouteGroupBuilder designer)
    {
        var procedure = designer.MapGroup("procedures/{id}");
        procedure
            .MapPost("publication-preview", Preview)
            .Describe("PreviewPublication", "What publishing would change")
            .WithMetadata(LargeDrawing.Limit);
        procedure
            .MapPost("scenario-updates", UpdateScenarios)
            .Describe("UpdateScenarios", "Fit failing scenarios to the draft");
        procedure.MapPost("publications", Publish).Describe("PublishProcedure", "Publish the draft");
        procedure
            .MapGet("publications/latest", Latest)
            .Describe("GetLatestPublication", "The latest publication and its moved cases");
        procedure.MapPost("publications/undo", Undo).Describe("UndoPublication", "Undo the latest publication");
        procedure.MapGet("versions", Versions).Describe("ListVersions", "The versions of a procedure");
        procedure
            .MapGet("versions/{versionId}/changes", Changes)
            .Describe("CompareVersions", "How a version differs from another");
        procedure
            .MapPost("versions/{versionId}/restore", Restore)
            .Describe("RestoreVersion", "Make an earlier version the draft");
    }

    private static async Task<Results<Ok<PreviewView>, ProblemHttpResult>> Preview(
        string id,
        PreviewRequest request,
        Asking asking,
        PublishingWork work,
        HttpContext http
    )
    {
        var drawing = request.Definition is { ValueKind: JsonValueKind.Object } given ? given.GetRawText() : null;
        var (view, refusal) = await work.PreviewAsync(
            id,
            drawing,
            Sorted(request.Mapping),
            asking.Viewer,
            asking.Language,
            http.RequestAborted
        );
        return refusal is null ? TypedResults.Ok(view!) : Problems.Of(refusal, http);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> UpdateScenarios(
        string id,
        ScenarioUpdateRequest request,
        Asking asking,
        PublishingWork work,
        HttpContext http
    )
    {
        var refusal = await work.UpdateScenariosAsync(
            id,
            request.Revision,
            request.Files ?? [],
            asking.Viewer,
            http.RequestAborted
        );
        return refusal is null ? TypedResults.NoContent() : Problems.Of(refusal, http);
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
            : Problems.Of(Refusals.NotFound, http);

    // the migration of cases continues if the browser disconnects, because the request is stored
    private static async Task<Results<Ok<PublicationView>, ProblemHttpResult>> Publish(
        string id,
        PublishRequest request,
        Asking asking,
        PublishingWork work,
        HttpContext http
    )
    {
        var (view, refusal) = await work.PublishAsync(
            id,
            request.Revision,
            request.Reason,
            [.. request.Move ?? []],
            Sorted(request.Mapping),
            asking.Viewer,
            asking.Language
        );
        return refusal is null ? TypedResults.Ok(view!) : Problems.Of(refusal, http);
    }

    /// <summary>Returns no content for a procedure that was never published here: a draft, or a shipped procedure.</summary>
    private static async Task<Results<Ok<PublicationView>, NoContent>> Latest(string id, PublishingWork work) =>
        await work.LatestAsync(id) is { } view ? TypedResults.Ok(view) : TypedResults.NoContent();

    private static async Task<Results<Ok<UndoneView>, ProblemHttpResult>> Undo(
        string id,
        Asking asking,
        PublishingWork work,
        HttpContext http
    )
    {
        var (view, refusal) = await work.UndoAsync(id, asking.Viewer, asking.Language);
        return refusal is null ? TypedResults.Ok(view!) : Problems.Of(refusal, http);
    }

    private static async Task<Results<Ok<Page<VersionView>>, ProblemHttpResult>> Versions(
        string id,
        Asking asking,
        DefinitionVersionStore versions,
        PublicationStore publications,
        HttpContext http
    )
    {
        var all = await versions.OfAsync(id);
        if (all.IsEmpty)
            return Problems.Of(Refusals.NotFound, http);
        var counts = await publications.CountAsync(id, asking.Viewer.ForReads());
        return TypedResults.Ok(
            new Page<VersionView>(
                [
                    .. all.Select(version =>
                    {
                        var (cases, open) = counts.TryGetValue(version.Id, out var counted) ? counted : (0, 0);
                        return new VersionView(
                            version.Id,
                            version.Version,
                            version.State,
                            version.AuthorName,
                            (version.PublishedAt ?? version.SavedAt).InVietnam,
                            version.Reason,
                            cases,
                            open,
                            version.Revision
                        );
                    }),
                ],
                null
            )
        );
    }

    private static async Task<Results<Ok<RestoreAnswer>, ProblemHttpResult>> Restore(
        string id,
        string versionId,
        Asking asking,
        DefinitionWork work,
        HttpContext http
    )
    {
        var result = await work.RevertAsync(id, version => version.Id == versionId, asking.Viewer);
        return result.Stored is { Version: var draft }
            ? TypedResults.Ok(new RestoreAnswer(draft.Id, draft.Version, draft.Revision))
            : Problems.Of(result.Refusal!, http);
    }

    private static ImmutableSortedDictionary<string, string> Sorted(Dictionary<string, string>? mapping) =>
        (mapping ?? []).ToImmutableSortedDictionary(StringComparer.Ordinal);
}
