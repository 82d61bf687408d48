using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Designing.Bundles;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Definitions;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>Moves a procedure between installations with its templates, rule values and scenarios.</summary>
internal static class BundleEndpoints
{
    public sealed record BundleExportRequest([Required] JsonElement? Definition);

    /// <param name="Definition">the workflow with which the bundle will be published</param>
    public sealed record BundlePreviewRequest(
        string? DefinitionId,
        [Required] JsonElement? Bundle,
        JsonElement? Definition = null
    );

    public sealed record BundlePreview(IReadOnlyList<BundleItemView> Items);

    /// <param name="Chosen">the items to import: the revision that the preview showed, by id</param>
    /// <param name="WithPublication">the items that replace something take effect when the draft is published</param>
    /// <param name="Definition">the procedure file</param>
    /// <param name="Overwrite">whether the file may replace a draft that differs</param>
    public sealed record BundleImportRequest(
        [Required] JsonElement? Definition,
        JsonElement? Bundle,
        Dictionary<string, string>? Chosen,
        bool? Overwrite,
        bool WithPublication = false
    );

    public static void MapBundles(this RouteGroupBuilder designer)
    {
        var bundles = designer.MapGroup("bundles").WithTags("Publishing").WithMetadata(LargeWorkflow.Limit);
        bundles.MapPost("export", Export).Describe("ExportBundle", "Get the overrides and scenarios a workflow needs");
        bundles.MapPost("preview", Preview).Describe("PreviewBundle", "Preview importing a bundle");
        bundles.MapPost("import", Import).Describe("ImportBundle", "Import a procedure file as a draft");
    }

    private static async Task<Results<Ok<ProcedureBundle>, ProblemHttpResult>> Export(
        BundleExportRequest request,
        BundleExport bundles,
        HttpContext http
    ) =>
        UnsavedWorkflow.Read(request.Definition, out var document) is { } refusal
            ? Problems.Create(refusal, http)
            : TypedResults.Ok(await bundles.BuildAsync(document!, http.RequestAborted));

    private static async Task<Results<Ok<BundlePreview>, ProblemHttpResult>> Preview(
        BundlePreviewRequest request,
        BundleImport bundles,
        Caller caller
    )
    {
        WorkflowDocument? draft = null;
        if (request.Definition is not null && UnsavedWorkflow.Read(request.Definition, out draft) is { } parseRefusal)
            return caller.Refuse(parseRefusal);
        var items = await bundles.PreviewAsync(
            request.DefinitionId ?? "",
            request.Bundle,
            draft?.ToDefinition(),
            caller.Language,
            caller.Aborted
        );
        return caller.OkOrRefuse(items.Map(found => new BundlePreview(found)));
    }

    /// <summary>
    /// Send the file's content as <c>definition</c>. Then publish the draft with the <c>definitionId</c> and
    /// <c>revision</c> from the response. A file exported from Procedures has its rules, templates and scenarios in
    /// <c>procedureBundle</c>. To import them too, send that as <c>bundle</c> and choose items from the preview. They
    /// take effect immediately unless <c>withPublication</c> is set.
    /// </summary>
    private static async Task<Results<Ok<BundleImported>, ProblemHttpResult>> Import(
        BundleImportRequest request,
        BundleImport bundles,
        Caller caller
    )
    {
        var json = request.Definition?.GetRawText() ?? "{}";
        if (!IncomingDefinition.TryRead(json, imported: true, out var incoming, out var parseRefusal))
            return caller.Refuse(parseRefusal);
        var imported = await bundles.ImportAsync(
            incoming,
            request.Bundle,
            request.Chosen ?? [],
            request.Overwrite ?? false,
            request.WithPublication,
            caller.Viewer,
            caller.Language,
            caller.Aborted
        );
        return caller.OkOrRefuse(imported);
    }
}
