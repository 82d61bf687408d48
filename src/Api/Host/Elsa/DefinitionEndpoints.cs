using System.IO.Compression;
using System.Text;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Net.Http.Headers;
using Procedures.Api.Application.Designing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Running;
using static Procedures.Api.Host.Elsa.DefinitionResponses;

namespace Procedures.Api.Host.Elsa;

/// <summary>The workflows over Elsa's design-time API: what the designer and the unmodified Elsa Studio read and write.</summary>
internal static class DefinitionEndpoints
{
    public const string PublishReason = "Công bố từ Elsa Studio",
        RetractReason = "Thôi dùng từ Elsa Studio";

    public static void MapDefinitions(this RouteGroupBuilder elsa)
    {
        elsa.MapGet("descriptors/activities", Activities);
        var definitions = elsa.MapGroup("workflow-definitions").Confirmed();
        definitions.MapGet("", List);
        definitions.MapPost("", Save).WithMetadata(new NoServerLimit());
        definitions.MapGet(
            "by-definition-id/{definitionId}",
            async (string definitionId, string? versionOptions, DefinitionCommands commands, HttpContext http) =>
                ResultOrNotFound(
                    await commands.FindAsync(definitionId, VersionOptions.Parse(versionOptions ?? "Latest")),
                    http
                )
        );
        definitions.MapGet("by-id/{id}", async (string id, DefinitionCommands commands, HttpContext http) =>
            ResultOrNotFound(await commands.ByIdAsync(id), http)
        );
        definitions.MapGet("many-by-id", async ([FromQuery] string[] ids, DefinitionCommands commands) =>
            Items((await commands.ListWhereAsync(version => ids.Contains(version.Id))).Select(Details))
        );
        definitions.MapGet("{definitionId}/versions", async (string definitionId, DefinitionCommands commands) =>
            Items((await commands.ListWhereAsync(version => version.Procedure == definitionId)).Select(Summary))
        );
        definitions.MapGet(
            "validation/is-name-unique",
            async (string? name, string? definitionId, VersionQueries versions) =>
                TypedResults.Ok<object>(new { isUnique = await versions.IsNameFreeAsync(name, definitionId) })
        );
        definitions.MapGet("{definitionId}/export", Export);
        MapCommands(definitions);
        definitions.MapGet("subgraph/{id}", GetRoot);
        definitions.MapGet("subgraph/segments/{id}", (string id) => TypedResults.Ok(Array.Empty<object>()));
        elsa.MapDelete(
            "workflow-definition-versions/{id}",
            async (string id, DefinitionCommands commands, HttpContext http) =>
                NoContentOrProblem(await commands.DeleteVersionAsync(id), http)
        );
        elsa.MapBulk();
    }

    private static async Task<IResult> GetRoot(string id, DefinitionCommands commands, HttpContext http) =>
        await commands.ByIdAsync(id) is { } found
            ? Json(Details(found)["root"]!.DeepClone())
            : Problems.Create(Refusals.NotFound, http);

    private static void MapCommands(RouteGroupBuilder definitions)
    {
        definitions.MapPost("import", Import).WithMetadata(new NoServerLimit());
        definitions.MapPut("{definitionId}/import", Import).WithMetadata(new NoServerLimit());
        definitions.MapPost("import-files", ImportFiles).WithMetadata(new NoServerLimit()).DisableAntiforgery();
        definitions.MapPost(
            "{definitionId}/publish",
            async (string definitionId, Caller caller, DefinitionCommands commands) =>
                ToResponse(await commands.PublishAsync(definitionId, PublishReason, caller.Viewer), caller.Http)
        );
        definitions.MapPost(
            "{definitionId}/retract",
            async (string definitionId, Caller caller, DefinitionCommands commands) =>
                ToResponse(await commands.RetractAsync(definitionId, RetractReason, caller.Viewer), caller.Http)
        );
        definitions.MapPost(
            "{definitionId}/revert/{version:int}",
            async (string definitionId, int version, Caller caller, DefinitionCommands commands) =>
                ToResponse(
                    await commands.RevertAsync(definitionId, candidate => candidate.Version == version, caller.Viewer),
                    caller.Http,
                    Summary
                )
        );
        definitions.MapPost("{definitionId}/execute", (string definitionId, HttpContext http) =>
            ElsaProblems.Create(DefinitionRefusals.OpenedElsewhere, http)
        );
        definitions.MapPost("{definitionId}/dispatch", (string definitionId, HttpContext http) =>
            ElsaProblems.Create(DefinitionRefusals.OpenedElsewhere, http)
        );
        definitions.MapDelete(
            "{definitionId}",
            async (string definitionId, Caller caller, DefinitionCommands commands) =>
                NoContentOrProblem(await commands.DeleteAsync(definitionId, caller.Viewer), caller.Http)
        );
    }

    private static void MapBulk(this RouteGroupBuilder elsa)
    {
        var bulk = elsa.MapGroup("bulk-actions").Confirmed();
        bulk.MapPost(
            "publish/workflow-definitions/by-definition-ids",
            async (BulkRequest request, Caller caller, DefinitionCommands commands) =>
            {
                var results = await ApplyToAllAsync(request.DefinitionIds, id =>
                    commands.PublishAsync(id, PublishReason, caller.Viewer)
                );
                return results.Refusal is { } refusal
                    ? ElsaProblems.Create(refusal, caller.Http)
                    : Results.Json(
                        new
                        {
                            published = results.Done,
                            alreadyPublished = results.Already,
                            notFound = results.NotFound,
                            updatedConsumers = Array.Empty<string>(),
                        }
                    );
            }
        );
        bulk.MapPost(
            "retract/workflow-definitions/by-definition-ids",
            async (BulkRequest request, Caller caller, DefinitionCommands commands) =>
            {
                var results = await ApplyToAllAsync(request.DefinitionIds, id =>
                    commands.RetractAsync(id, RetractReason, caller.Viewer)
                );
                return results.Refusal is { } refusal
                    ? ElsaProblems.Create(refusal, caller.Http)
                    : Results.Json(
                        new
                        {
                            retracted = results.Done,
                            alreadyRetracted = results.Already,
                            notFound = results.NotFound,
                        }
                    );
            }
        );
        bulk.MapPost(
            "delete/workflow-definitions/by-definition-id",
            (BulkRequest request, Caller caller, DefinitionCommands commands) =>
                DeleteAllAsync(request.DefinitionIds, id => commands.DeleteAsync(id, caller.Viewer), caller.Http)
        );
        bulk.MapPost(
            "delete/workflow-definitions/by-id",
            (BulkRequest request, DefinitionCommands commands, HttpContext http) =>
                DeleteAllAsync(request.Ids, id => commands.DeleteVersionAsync(id), http)
        );
        bulk.MapPost(
            "export/workflow-definitions",
            async (BulkRequest request, DefinitionCommands commands, HttpContext http) =>
                Archive(
                    await commands.ListWhereAsync(version =>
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
    )> ApplyToAllAsync(string[]? ids, Func<string, Task<DefinitionResult>> act)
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
                (result.WasAlreadyDone ? already : done).Add(id);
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
                return ElsaProblems.Create(refusal, http);
        return TypedResults.Ok<object>(new { deleted = ids?.Length ?? 0 });
    }

    /// <summary>Returns a page of summaries: the latest version of each procedure, or the requested versions.</summary>
    private static async Task<IResult> List(
        HttpContext http,
        DefinitionCommands commands,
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
        var isDescending = string.Equals(orderDirection, "Descending", StringComparison.OrdinalIgnoreCase);
        DefinitionVersion[] all =
        [
            .. (orderBy?.ToUpperInvariant()) switch
            {
                "VERSION" => Ordered(found, version => version.Version, isDescending),
                "CREATED" or "CREATEDAT" => Ordered(found, version => version.CreatedAt.Milliseconds, isDescending),
                _ => Ordered(found, version => TextFolding.Fold(version.Name), isDescending),
            },
        ];
        var size = pageSize is > 0 and <= 1000 ? pageSize.Value : all.Length;
        var shown = await commands.WithJsonAsync([.. all.Skip(Math.Max(0, page ?? 0) * size).Take(size)]);
        return Json(Page(shown.Select(Summary), all.Length));
    }

    private static IEnumerable<DefinitionVersion> Ordered<TKey>(
        IEnumerable<DefinitionVersion> versions,
        Func<DefinitionVersion, TKey> key,
        bool isDescending
    ) =>
        isDescending
            ? versions.OrderByDescending(key).ThenByDescending(version => version.Version)
            : versions.OrderBy(key).ThenBy(version => version.Version);

    private static async Task<IResult> Export(
        string definitionId,
        string? versionOptions,
        DefinitionCommands commands,
        HttpContext http
    )
    {
        if (await commands.FindAsync(definitionId, VersionOptions.Parse(versionOptions ?? "Latest")) is not { } found)
            return Problems.Create(Refusals.NotFound, http);
        return TypedResults.File(ExportBytes(found), "application/json", FileName(found.Version));
    }

    private static byte[] ExportBytes(StoredDefinition stored) =>
        Encoding.UTF8.GetBytes(ElsaFormat.Compact(DefinitionResponses.Export(stored)));

    private static string FileName(DefinitionVersion version) => $"{version.Procedure}-v{version.Version}.json";

    private static FileContentHttpResult Archive(IReadOnlyList<StoredDefinition> stored)
    {
        using var memory = new MemoryStream();
        using (var archive = new ZipArchive(memory, ZipArchiveMode.Create, leaveOpen: true))
            foreach (var definition in stored)
            {
                using var entry = archive.CreateEntry(FileName(definition.Version)).Open();
                entry.Write(ExportBytes(definition));
            }
        return TypedResults.File(memory.ToArray(), "application/zip", "quy-trinh.zip");
    }

    /// <summary>
    /// Imports a file as the draft.
    /// An existing draft is overwritten only after confirmation: overwrite=true, or If-Match with its revision.
    /// </summary>
    private static async Task<IResult> Import(Caller caller, DefinitionCommands commands, bool overwrite = false)
    {
        if (await BodyOfAsync(caller.Http) is not { } body)
            return ElsaProblems.Create(DefinitionRefusals.TooLarge, caller.Http);
        if (!IncomingDefinition.TryRead(body, imported: true, out var incoming, out var refusal))
            return ElsaProblems.Create(refusal, caller.Http);
        var notes = incoming.Notes();
        var idInFile = incoming.DefinitionId;
        var result = await commands.ImportAsync(incoming, IfMatchRevision(caller.Http), overwrite, caller.Viewer);
        return ToResponse(result, caller.Http, stored =>
        {
            var response = Details(stored);
            if (idInFile is { Length: > 0 } && idInFile != stored.Version.Procedure)
                notes = notes.Insert(
                    0,
                    (
                        null,
                        new(
                            $"Mã “{idInFile}” do Elsa đặt được thay bằng “{stored.Version.Procedure}”, lấy từ tên quy trình.",
                            $"The ID generated by Elsa, “{idInFile}”, was replaced with “{stored.Version.Procedure}”, based on the procedure's name."
                        )
                    )
                );
            response["importNotes"] = new JsonArray([
                .. notes.Select(note => new JsonObject
                {
                    ["node"] = note.Node,
                    ["text"] = new JsonObject { ["vi"] = note.Sentence.Vi, ["en"] = note.Sentence.En },
                }),
            ]);
            return response;
        });
    }

    private static async Task<IResult> ImportFiles(Caller caller, DefinitionCommands commands, bool overwrite = false)
    {
        if (caller.Http.Request.ContentLength > IncomingDefinition.MaxBytes)
            return ElsaProblems.Create(DefinitionRefusals.TooLarge, caller.Http);
        if (!caller.Http.Request.HasFormContentType)
            return ElsaProblems.Create(DefinitionRefusals.NotJson, caller.Http);
        var form = await caller.Http.Request.ReadFormAsync(
            new FormOptions { MultipartBodyLengthLimit = IncomingDefinition.MaxBytes },
            caller.Aborted
        );
        var definitions = new List<IncomingDefinition>();
        foreach (var file in form.Files)
        {
            await using var content = file.OpenReadStream();
            if (await IncomingDefinition.ReadBodyAsync(content, file.Length, caller.Aborted) is not { } json)
                return ElsaProblems.Create(DefinitionRefusals.TooLarge, caller.Http);
            if (!IncomingDefinition.TryRead(json, imported: true, out var incoming, out var refusal))
                return ElsaProblems.Create(refusal, caller.Http);
            definitions.Add(incoming);
        }
        foreach (var incoming in definitions)
            if ((await commands.ImportAsync(incoming, null, overwrite, caller.Viewer)).Refusal is { } refusal)
                return ElsaProblems.Create(refusal, caller.Http);
        return TypedResults.Ok<object>(new { count = definitions.Count });
    }

    private static ContentHttpResult Items(IEnumerable<JsonObject> items) =>
        Json(new JsonObject { ["items"] = new JsonArray([.. items]) });

    private static IResult ToResponse(
        DefinitionResult result,
        HttpContext http,
        Func<StoredDefinition, JsonObject>? shape = null
    )
    {
        if (result.Stored is not { } stored)
            return ElsaProblems.Create(result.Refusal!, http);
        http.Response.Headers.ETag = ETagOf(stored);
        return Json((shape ?? Details)(stored));
    }

    private static string ETagOf(StoredDefinition stored) => $"\"{stored.Version.Revision}\"";

    private static IResult NoContentOrProblem(Refusal? refusal, HttpContext http) =>
        refusal is null ? TypedResults.NoContent() : ElsaProblems.Create(refusal, http);

    private static IResult Activities(HttpContext http) =>
        http.JsonOrNotModified(Descriptors.Activities, Descriptors.ETag);

    private static IResult ResultOrNotFound(StoredDefinition? found, HttpContext http) =>
        found is null ? Problems.Create(Refusals.NotFound, http) : ToResponse(new(found, null), http);

    internal static ContentHttpResult Json(JsonNode json) =>
        TypedResults.Text(ElsaFormat.Compact(json), "application/json; charset=utf-8");

    /// <summary>Saves the workflow, and publishes it if asked to. Studio's save, autosave and publish all call this route.</summary>
    private static async Task<IResult> Save(Caller caller, DefinitionCommands commands)
    {
        var request = await ReadSaveRequestAsync(caller.Http);
        if (request.IsRefused)
            return ElsaProblems.Create(request.Refusal, caller.Http);
        var (model, publish) = request.Value;
        if (!IncomingDefinition.TryRead(model, imported: false, out var incoming, out var refusal))
            return ElsaProblems.Create(refusal, caller.Http);
        var saved = await commands.SaveAsync(incoming, IfMatchRevision(caller.Http), caller.Viewer);
        if (saved.Stored is { } draft && publish)
        {
            saved = await commands.PublishAsync(draft.Version.Procedure, PublishReason, caller.Viewer);
            // publishing failed but the draft was saved, so give the editor the new revision
            if (saved.Stored is null)
                caller.Http.Response.Headers.ETag = ETagOf(draft);
        }
        return ToResponse(saved, caller.Http, stored => new JsonObject
        {
            ["workflowDefinition"] = Details(stored),
            ["alreadyPublished"] = publish && saved.WasAlreadyDone,
            ["consumingWorkflowCount"] = 0,
            ["validationErrors"] = new JsonArray(),
        });
    }

    /// <summary>Reads the body {model, publish}. The model stays text, so that nothing in it is lost or duplicated.</summary>
    private static async Task<Result<(string Model, bool Publish)>> ReadSaveRequestAsync(HttpContext http)
    {
        if (await BodyOfAsync(http) is not { } body)
            return DefinitionRefusals.TooLarge;
        try
        {
            using var document = JsonDocument.Parse(body, new JsonDocumentOptions { MaxDepth = 64 });
            if (document.RootElement.Property("model") is { } model)
                return (
                    model.GetRawText(),
                    document.RootElement.TryGetProperty("publish", out var publish)
                        && publish.ValueKind == JsonValueKind.True
                );
        }
        catch (JsonException)
        {
            // the refusal is returned below
        }
        return DefinitionRefusals.NotJson;
    }

    /// <summary>Null if the body is too large.</summary>
    private static Task<string?> BodyOfAsync(HttpContext http) =>
        IncomingDefinition.ReadBodyAsync(http.Request.Body, http.Request.ContentLength, http.RequestAborted);

    /// <summary>The revision in If-Match; null when the request names none.</summary>
    internal static int? IfMatchRevision(HttpContext http) =>
        EntityTagHeaderValue.TryParse(http.Request.Headers.IfMatch.ToString(), out var tag)
        && int.TryParse(tag.Tag.AsSpan().Trim('"'), out var revision)
            ? revision
            : null;
}
