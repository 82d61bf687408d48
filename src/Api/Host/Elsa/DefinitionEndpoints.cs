using System.IO.Compression;
using System.Text;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Net.Http.Headers;
using Procedures.Api.Application.Designing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Running;
using Procedures.Running;

namespace Procedures.Api.Host.Elsa;

/// <summary>The drawings over Elsa's design-time API: what the designer and the unmodified Elsa Studio read and write.</summary>
internal static class DefinitionEndpoints
{
    public const string FromStudio = "Công bố từ Elsa Studio",
        StoppedInStudio = "Thôi dùng từ Elsa Studio";

    public static void MapDefinitions(this RouteGroupBuilder elsa)
    {
        elsa.MapGet("descriptors/activities", Activities);
        var definitions = elsa.MapGroup("workflow-definitions").Confirmed();
        definitions.MapGet("", List);
        definitions.MapPost("", Save).WithMetadata(new NoServerLimit());
        definitions.MapGet(
            "by-definition-id/{definitionId}",
            async (string definitionId, string? versionOptions, DefinitionWork work, HttpContext http) =>
                One(await work.FindAsync(definitionId, VersionOptions.Parse(versionOptions ?? "Latest")), http)
        );
        definitions.MapGet("by-id/{id}", async (string id, DefinitionWork work, HttpContext http) =>
            One(await work.ByIdAsync(id), http)
        );
        definitions.MapGet("many-by-id", async ([FromQuery] string[] ids, DefinitionWork work) =>
            Json(
                new JsonObject
                {
                    ["items"] = new JsonArray([
                        .. (await work.ManyAsync(version => ids.Contains(version.Id))).Select(Whole),
                    ]),
                }
            )
        );
        definitions.MapGet("{definitionId}/versions", async (string definitionId, DefinitionWork work) =>
            Json(
                new JsonObject
                {
                    ["items"] = new JsonArray([
                        .. (await work.ManyAsync(version => version.Procedure == definitionId)).Select(Summary),
                    ]),
                }
            )
        );
        definitions.MapGet(
            "validation/is-name-unique",
            async (string? name, string? definitionId, VersionQueries versions) =>
                TypedResults.Ok<object>(new { isUnique = await versions.IsNameFreeAsync(name, definitionId) })
        );
        definitions.MapGet("{definitionId}/export", Export);
        definitions.MapPost("import", Import).WithMetadata(new NoServerLimit());
        definitions.MapPut("{definitionId}/import", Import).WithMetadata(new NoServerLimit());
        definitions.MapPost("import-files", ImportFiles).WithMetadata(new NoServerLimit()).DisableAntiforgery();
        definitions.MapPost("{definitionId}/publish", async (string definitionId, Asking asking, DefinitionWork work) =>
            Result(await work.PublishAsync(definitionId, FromStudio, asking.Viewer), asking.Http)
        );
        definitions.MapPost("{definitionId}/retract", async (string definitionId, Asking asking, DefinitionWork work) =>
            Result(await work.RetractAsync(definitionId, StoppedInStudio, asking.Viewer), asking.Http)
        );
        definitions.MapPost(
            "{definitionId}/revert/{version:int}",
            async (string definitionId, int version, Asking asking, DefinitionWork work) =>
                Result(
                    await work.RevertAsync(definitionId, each => each.Version == version, asking.Viewer),
                    asking.Http,
                    Summary
                )
        );
        definitions.MapPost("{definitionId}/execute", (string definitionId, HttpContext http) =>
            ElsaProblems.Of(DefinitionRefusals.OpenedElsewhere, http)
        );
        definitions.MapPost("{definitionId}/dispatch", (string definitionId, HttpContext http) =>
            ElsaProblems.Of(DefinitionRefusals.OpenedElsewhere, http)
        );
        definitions.MapDelete("{definitionId}", async (string definitionId, Asking asking, DefinitionWork work) =>
            Gone(await work.DeleteAsync(definitionId, asking.Viewer), asking.Http)
        );
        definitions.MapGet("subgraph/{id}", async (string id, DefinitionWork work, HttpContext http) =>
            await work.ByIdAsync(id) is { } found
                ? (IResult)Json(Whole(found)["root"]!.DeepClone())
                : Problems.Of(Refusals.NotFound, http)
        );
        definitions.MapGet("subgraph/segments/{id}", (string id) => TypedResults.Ok(Array.Empty<object>()));
        elsa.MapDelete("workflow-definition-versions/{id}", async (string id, DefinitionWork work, HttpContext http) =>
            Gone(await work.DeleteVersionAsync(id), http)
        );
        elsa.MapBulk();
    }

    private static void MapBulk(this RouteGroupBuilder elsa)
    {
        var bulk = elsa.MapGroup("bulk-actions").Confirmed();
        bulk.MapPost(
            "publish/workflow-definitions/by-definition-ids",
            async (BulkRequest request, Asking asking, DefinitionWork work) =>
            {
                var sorted = await SortAsync(request.DefinitionIds, id =>
                    work.PublishAsync(id, FromStudio, asking.Viewer)
                );
                return sorted.Refusal is { } refusal
                    ? ElsaProblems.Of(refusal, asking.Http)
                    : Results.Json(
                        new
                        {
                            published = sorted.Done,
                            alreadyPublished = sorted.Already,
                            notFound = sorted.NotFound,
                            updatedConsumers = Array.Empty<string>(),
                        }
                    );
            }
        );
        bulk.MapPost(
            "retract/workflow-definitions/by-definition-ids",
            async (BulkRequest request, Asking asking, DefinitionWork work) =>
            {
                var sorted = await SortAsync(request.DefinitionIds, id =>
                    work.RetractAsync(id, StoppedInStudio, asking.Viewer)
                );
                return Results.Json(
                    new
                    {
                        retracted = sorted.Done,
                        alreadyRetracted = sorted.Already,
                        notFound = sorted.NotFound,
                    }
                );
            }
        );
        bulk.MapPost(
            "delete/workflow-definitions/by-definition-id",
            (BulkRequest request, Asking asking, DefinitionWork work) =>
                DeleteAllAsync(request.DefinitionIds, id => work.DeleteAsync(id, asking.Viewer), asking.Http)
        );
        bulk.MapPost(
            "delete/workflow-definitions/by-id",
            (BulkRequest request, DefinitionWork work, HttpContext http) =>
                DeleteAllAsync(request.Ids, id => work.DeleteVersionAsync(id), http)
        );
        bulk.MapPost(
            "export/workflow-definitions",
            async (BulkRequest request, DefinitionWork work, HttpContext http) =>
                Archive(
                    await work.ManyAsync(version =>
                        request.Ids is { Length: > 0 } ids
                            ? ids.Contains(version.Id)
                            : version.IsLatest && request.DefinitionIds?.Contains(version.Procedure) == true
                    )
                )
        );
    }

    public sealed record BulkRequest(string[]? DefinitionIds, string[]? Ids);

    private static async Task<(
        List<string> Done,
        List<string> Already,
        List<string> NotFound,
        Refusal? Refusal
    )> SortAsync(string[]? ids, Func<string, Task<DefinitionResult>> act)
    {
        var done = new List<string>();
        var already = new List<string>();
        var notFound = new List<string>();
        foreach (var id in ids ?? [])
        {
            var result = await act(id);
            if (result.Refusal == DefinitionRefusals.NoSuchDefinition)
                notFound.Add(id);
            else if (result.Refusal is { } refusal)
                return (done, already, notFound, refusal);
            else
                (result.Already ? already : done).Add(id);
        }
        return (done, already, notFound, null);
    }

    private static async Task<IResult> DeleteAllAsync(
        string[]? ids,
        Func<string, Task<Refusal?>> delete,
        HttpContext http
    )
    {
        foreach (var id in ids ?? [])
            if (await delete(id) is { } refusal)
                return ElsaProblems.Of(refusal, http);
        return TypedResults.Ok<object>(new { deleted = ids?.Length ?? 0 });
    }

    /// <summary>The page of summaries: the latest of each procedure, or whatever versions are asked for.</summary>
    private static async Task<IResult> List(
        HttpContext http,
        DefinitionWork work,
        VersionQueries versions,
        string? versionOptions,
        int? page,
        int? pageSize,
        string? searchTerm,
        [FromQuery] string[]? definitionIds,
        [FromQuery] string[]? ids,
        string? orderBy,
        string? orderDirection
    )
    {
        var found = (await versions.SearchAsync(VersionOptions.Parse(versionOptions), searchTerm)).Where(version =>
            (definitionIds is not { Length: > 0 } || definitionIds.Contains(version.Procedure))
            && (ids is not { Length: > 0 } || ids.Contains(version.Id))
        );
        var down = string.Equals(orderDirection, "Descending", StringComparison.OrdinalIgnoreCase);
        DefinitionVersion[] all =
        [
            .. (orderBy?.ToUpperInvariant()) switch
            {
                "VERSION" => Ordered(found, version => version.Version, down),
                "CREATED" or "CREATEDAT" => Ordered(found, version => version.CreatedAt.Milliseconds, down),
                _ => Ordered(found, version => Folded.Of(version.Name), down),
            },
        ];
        var size = pageSize is > 0 and <= 1000 ? pageSize.Value : all.Length;
        var shown = await work.WithJsonAsync([.. all.Skip(Math.Max(0, page ?? 0) * size).Take(size)]);
        return Json(DefinitionAnswers.Page(shown.Select(Summary), all.Length));
    }

    private static IEnumerable<DefinitionVersion> Ordered<TKey>(
        IEnumerable<DefinitionVersion> versions,
        Func<DefinitionVersion, TKey> key,
        bool down
    ) =>
        down
            ? versions.OrderByDescending(key).ThenByDescending(version => version.Version)
            : versions.OrderBy(key).ThenBy(version => version.Version);

    private static async Task<IResult> Export(
        string definitionId,
        string? versionOptions,
        DefinitionWork work,
        HttpContext http
    )
    {
        if (await work.FindAsync(definitionId, VersionOptions.Parse(versionOptions ?? "Latest")) is not { } found)
            return Problems.Of(Refusals.NotFound, http);
        return TypedResults.File(
            Bytes(DefinitionAnswers.Export(found.Version, found.Json)),
            "application/json",
            FileName(found.Version)
        );
    }

    private static byte[] Bytes(JsonNode json) => Encoding.UTF8.GetBytes(ElsaFormat.Compact(json));

    private static string FileName(DefinitionVersion version) => $"{version.Procedure}-v{version.Version}.json";

    private static FileContentHttpResult Archive(IReadOnlyList<StoredDefinition> stored)
    {
        using var memory = new MemoryStream();
        using (var archive = new ZipArchive(memory, ZipArchiveMode.Create, leaveOpen: true))
            foreach (var definition in stored)
            {
                using var entry = archive.CreateEntry(FileName(definition.Version)).Open();
                entry.Write(Bytes(DefinitionAnswers.Export(definition.Version, definition.Json)));
            }
        return TypedResults.File(memory.ToArray(), "application/zip", "quy-trinh.zip");
    }

    /// <summary>
    /// Imports a file as the draft.
    /// An existing draft is overwritten only after confirmation: overwrite=true, or If-Match with its revision.
    /// </summary>
    private static async Task<IResult> Import(Asking asking, DefinitionWork work, bool overwrite = false)
    {
        if (
            await IncomingDefinition.ReadBodyAsync(
                asking.Http.Request.Body,
                asking.Http.Request.ContentLength,
                asking.Aborted
            )
            is not { } body
        )
            return ElsaProblems.Of(DefinitionRefusals.TooLarge, asking.Http);
        if (!IncomingDefinition.TryRead(body, imported: true, out var incoming, out var refusal))
            return ElsaProblems.Of(refusal, asking.Http);
        var notes = incoming.Notes();
        var asked = incoming.DefinitionId;
        var result = await work.ImportAsync(incoming, SeenRevision(asking.Http), overwrite, asking.Viewer);
        return Result(result, asking.Http, stored =>
        {
            var answer = Whole(stored);
            if (asked is { Length: > 0 } && asked != stored.Version.Procedure)
                notes = notes.Insert(
                    0,
                    (
                        null,
                        new(
                            $"Mã “{asked}” do Elsa đặt được thay bằng “{stored.Version.Procedure}”, lấy từ tên quy trình.",
                            $"The id “{asked}”, made up by Elsa, gave way to “{stored.Version.Procedure}”, made from the procedure's name."
                        )
                    )
                );
            answer["importNotes"] = new JsonArray([
                .. notes.Select(note => new JsonObject
                {
                    ["node"] = note.Node,
                    ["text"] = new JsonObject { ["vi"] = note.Sentence.Vi, ["en"] = note.Sentence.En },
                }),
            ]);
            return answer;
        });
    }

    private static async Task<IResult> ImportFiles(Asking asking, DefinitionWork work, bool overwrite = false)
    {
        if (asking.Http.Request.ContentLength > IncomingDefinition.MostBytes)
            return ElsaProblems.Of(DefinitionRefusals.TooLarge, asking.Http);
        if (!asking.Http.Request.HasFormContentType)
            return ElsaProblems.Of(DefinitionRefusals.NotJson, asking.Http);
        var form = await asking.Http.Request.ReadFormAsync(
            new FormOptions { MultipartBodyLengthLimit = IncomingDefinition.MostBytes },
            asking.Aborted
        );
        var read = new List<IncomingDefinition>();
        foreach (var file in form.Files)
        {
            await using var content = file.OpenReadStream();
            if (await IncomingDefinition.ReadBodyAsync(content, file.Length, asking.Aborted) is not { } json)
                return ElsaProblems.Of(DefinitionRefusals.TooLarge, asking.Http);
            if (!IncomingDefinition.TryRead(json, imported: true, out var incoming, out var refusal))
                return ElsaProblems.Of(refusal, asking.Http);
            read.Add(incoming);
        }
        foreach (var incoming in read)
            if ((await work.ImportAsync(incoming, null, overwrite, asking.Viewer)).Refusal is { } refusal)
                return ElsaProblems.Of(refusal, asking.Http);
        return TypedResults.Ok<object>(new { count = read.Count });
    }

    private static JsonObject Whole(StoredDefinition stored) =>
        DefinitionAnswers.Of(stored.Version, stored.Json, writable: true);

    private static JsonObject Summary(StoredDefinition stored) =>
        DefinitionAnswers.Summary(stored.Version, stored.Json, writable: true);

    private static IResult Result(
        DefinitionResult result,
        HttpContext http,
        Func<StoredDefinition, JsonObject>? shape = null
    )
    {
        if (result.Stored is not { } stored)
            return ElsaProblems.Of(result.Refusal!, http);
        http.Response.Headers.ETag = Revision(stored);
        return Json((shape ?? Whole)(stored));
    }

    private static string Revision(StoredDefinition stored) => $"\"{stored.Version.Revision}\"";

    private static IResult Gone(Refusal? refusal, HttpContext http) =>
        refusal is null ? TypedResults.NoContent() : ElsaProblems.Of(refusal, http);

    private static IResult Activities(HttpContext http)
    {
        if (http.Request.Headers.IfNoneMatch.ToString() == Descriptors.ETag)
            return TypedResults.StatusCode(StatusCodes.Status304NotModified);
        http.Response.Headers.ETag = Descriptors.ETag;
        http.Response.Headers.CacheControl = "private, no-cache";
        return TypedResults.Bytes(Descriptors.Activities, "application/json; charset=utf-8");
    }

    private static IResult One(StoredDefinition? found, HttpContext http) =>
        found is null ? Problems.Of(Refusals.NotFound, http) : Result(new(found, null), http);

    internal static ContentHttpResult Json(JsonNode json) =>
        TypedResults.Text(ElsaFormat.Compact(json), "application/json; charset=utf-8");

    /// <summary>Saves the drawing, and publishes it if asked to. Studio's save, autosave and publish all call this route.</summary>
    private static async Task<IResult> Save(Asking asking, DefinitionWork work)
    {
        var (model, publish, refusal) = await ReadAsync(asking.Http);
        if (refusal is not null || !IncomingDefinition.TryRead(model, imported: false, out var incoming, out refusal))
            return ElsaProblems.Of(refusal!, asking.Http);
        var saved = await work.SaveAsync(incoming, SeenRevision(asking.Http), asking.Viewer);
        if (saved.Stored is { } draft && publish)
        {
            saved = await work.PublishAsync(draft.Version.Procedure, FromStudio, asking.Viewer);
            // publishing failed but the draft was saved, so give the editor the new revision
            if (saved.Stored is null)
                asking.Http.Response.Headers.ETag = Revision(draft);
        }
        return Result(saved, asking.Http, stored => new JsonObject
        {
            ["workflowDefinition"] = Whole(stored),
            ["alreadyPublished"] = publish && saved.Already,
            ["consumingWorkflowCount"] = 0,
            ["validationErrors"] = new JsonArray(),
        });
    }

    /// <summary>Reads the body {model, publish}. The model stays text, so that nothing in it is lost or duplicated.</summary>
    private static async Task<(string Model, bool Publish, Refusal? Refusal)> ReadAsync(HttpContext http)
    {
        if (
            await IncomingDefinition.ReadBodyAsync(http.Request.Body, http.Request.ContentLength, http.RequestAborted)
            is not { } body
        )
            return ("", false, DefinitionRefusals.TooLarge);
        try
        {
            using var document = JsonDocument.Parse(body, new JsonDocumentOptions { MaxDepth = 64 });
            if (
                document.RootElement.ValueKind == JsonValueKind.Object
                && document.RootElement.TryGetProperty("model", out var model)
            )
                return (
                    model.GetRawText(),
                    document.RootElement.TryGetProperty("publish", out var publish)
                        && publish.ValueKind == JsonValueKind.True,
                    null
                );
        }
        catch (JsonException)
        {
            // answered below
        }
        return ("", false, DefinitionRefusals.NotJson);
    }

    /// <summary>The revision in If-Match; null when the request names none.</summary>
    internal static int? SeenRevision(HttpContext http) =>
        EntityTagHeaderValue.TryParse(http.Request.Headers.IfMatch.ToString(), out var tag)
        && int.TryParse(tag.Tag.AsSpan().Trim('"'), out var revision)
            ? revision
            : null;

    internal sealed class NoServerLimit : IRequestSizeLimitMetadata
    {
        public long? MaxRequestBodySize => null;
    }
}
