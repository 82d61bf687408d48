using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Rules;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Overrides;

namespace Procedures.Api.Host.Endpoints.Rules;

/// <param name="Fields">in the same format as the fields of a step's form</param>
/// <param name="Filled">the values in effect on that date</param>
public sealed record OverrideFormView(IReadOnlyList<FieldView> Fields, JsonElement? Filled);

/// <summary>A file's text and name. The name's extension gives the format.</summary>
/// <param name="Chosen">the items to import; null imports everything new</param>
public sealed record OverrideFileRequest(
    string? Name,
    [Required] string? Text,
    IReadOnlyList<int>? Chosen,
    string? Reason
);

public sealed record OverridesImported(int Taken);

/// <summary>Overrides over HTTP. Everybody can read them. The administrator and the provincial organisation head can write them.</summary>
internal static class OverrideEndpoints
{
    public static void MapOverrides(this IEndpointRouteBuilder routes)
    {
        var reading = routes.MapGroup("/api/rules").RequireAuthorization(Policies.SignedIn).WithTags("Rules");
        var editing = routes.MapGroup("/api/rules").RequireAuthorization(Policies.Rules).WithTags("Rules");
        reading.MapGet("", List).Describe("ListRules", "List rules and other content that can be overridden");
        reading
            .MapGet("kinds", (Caller caller, OverrideQueries queries) => queries.Kinds(caller.Language))
            .Describe("ListRuleKinds", "List the kinds of content that can be overridden");
        editing
            .MapGet("changed", (Caller caller, OverrideQueries queries) =>
                queries.ListChangedByRelease(caller.Viewer, caller.Language)
            )
            .Describe("ListChangedRules", "List overrides whose default changed in a later release");
        editing
            .MapGet("reviews", (Caller caller, RuleReviews reviews) => reviews.List(caller.Language))
            .Describe("ListRuleReviews", "List values based on a superseded regulation")
            .WithDescription(
                "These values are based on a regulation that has been superseded. Other responses mark them with `replacedBy`."
            );
        editing
            .MapPost("reviews", Confirm)
            .Describe("ConfirmRules", "Confirm that values still apply under the current regulation");
        editing
            .MapGet("export", (OverrideExchange exchange) => OverrideFiles.Download(exchange))
            .Describe("ExportOverrides", "Export all overrides as one file")
            .WithDescription("To import this file, send it as `text`.");
        editing
            .MapPost("import/preview", PreviewImport)
            .Describe("PreviewOverrideImport", "Preview importing overrides");
        editing.MapPost("import", Import).Describe("ImportOverrides", "Import overrides from a file");
        reading.MapGet("{kind}/{key}", Get).Describe("GetRule", "Get a rule's values and effective dates");
        editing.MapGet("{kind}/{key}/form", GetForm).Describe("GetRuleForm", "Get the form for changing a rule");
        editing.MapPost("{kind}/{key}/preview", Preview).Describe("PreviewOverride", "Preview an override");
        editing.MapPost("{kind}/{key}", Enter).Describe("OverrideRule", "Override a rule from a given date");
        editing
            .MapPost("{kind}/{key}/keep", Keep)
            .Describe("KeepOverride", "Keep an override after the default has changed");
        editing.MapPost("{kind}", Create).Describe("AddRule", "Add custom content");
    }

    /// <param name="kind">a kind from <c>GET /api/rules/kinds</c></param>
    /// <param name="only"><c>own</c> lists what the office has entered</param>
    private static Task<Page<OverrideItemView>> List(
        Caller caller,
        OverrideQueries queries,
        string? kind,
        string? q,
        string? state,
        string? only,
        string? procedure,
        string? cursor
    ) => queries.ListAsync(caller.Viewer, new(kind, q, state, only, procedure, cursor), caller.Language);

    private static async Task<Results<Ok<OverrideDetailView>, ProblemHttpResult>> Get(
        string kind,
        string key,
        Caller caller,
        OverrideQueries queries
    ) => caller.OkOrNotFound(await queries.FindAsync(caller.Viewer, kind, key, caller.Language));

    private static Results<Ok<OverrideFormView>, ProblemHttpResult> GetForm(
        string kind,
        string key,
        DateOnly? from,
        Caller caller,
        OverrideCommands commands,
        ViewContexts views,
        CaseClock clock
    ) =>
        OverrideKinds.Find(kind) is { } known
        && commands.Form(known, key, "", from ?? clock.Today) is var (fields, filled)
            ? TypedResults.Ok(
                new OverrideFormView(
                    OverrideFields.Build(fields, filled, views.Context(caller.Viewer, caller.Language)),
                    filled
                )
            )
            : caller.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<OverridePreview>, ProblemHttpResult>> Preview(
        string kind,
        string key,
        OverrideRequest request,
        Caller caller,
        OverridePreviews previews
    ) => caller.OkOrRefuse(await previews.PreviewAsync(caller.Viewer, kind, key, "", request, caller.Language));

    /// <summary>
    /// Read the item's fields with <c>GET /api/rules/{kind}/{key}/form</c>. Send them as <c>typed</c>, with
    /// <c>from</c>, <c>basis</c>, <c>state</c> and <c>reason</c>. <c>shipped</c> restores the default.
    /// </summary>
    private static async Task<Results<Ok<OverrideDetailView>, ProblemHttpResult>> Enter(
        string kind,
        string key,
        OverrideRequest request,
        Caller caller,
        OverrideCommands commands,
        OverrideQueries queries
    ) =>
        await commands.EnterAsync(caller.Viewer, kind, key, "", request) is { Refusal: { } refusal }
            ? caller.Refuse(refusal)
            : TypedResults.Ok((await queries.FindAsync(caller.Viewer, kind, key, caller.Language))!);

    /// <param name="variant">one of the kind's variants, if it has any</param>
    private static async Task<Results<Created<OverrideDetailView>, ProblemHttpResult>> Create(
        string kind,
        string? variant,
        OverrideRequest request,
        Caller caller,
        OverrideCommands commands,
        OverrideQueries queries
    )
    {
        var key = await commands.EnterAsync(caller.Viewer, kind, null, variant ?? "", request);
        return key.IsRefused
            ? caller.Refuse(key.Refusal)
            : TypedResults.Created(
                $"/api/rules/{kind}/{Uri.EscapeDataString(key.Value)}",
                (await queries.FindAsync(caller.Viewer, kind, key.Value, caller.Language))!
            );
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Keep(
        string kind,
        string key,
        int entry,
        Caller caller,
        OverrideCommands commands
    ) => caller.NoContentOrRefuse(await commands.KeepAsync(caller.Viewer, kind, key, entry));

    /// <summary>Send the values that still apply.</summary>
    private static async Task<Results<Ok<ValuesConfirmed>, ProblemHttpResult>> Confirm(
        ReviewRequest request,
        Caller caller,
        RuleReviews reviews
    ) => caller.OkOrRefuse(await reviews.ConfirmAsync(caller.Viewer, request));

    private static async Task<Results<Ok<OverrideLineView[]>, ProblemHttpResult>> PreviewImport(
        OverrideFileRequest request,
        Caller caller,
        OverrideExchange exchange
    ) =>
        caller.OkOrRefuse(
            await exchange.PreviewAsync(caller.Viewer, request.Name ?? "", request.Text ?? "", caller.Language)
        );

    private static async Task<Results<Ok<OverridesImported>, ProblemHttpResult>> Import(
        OverrideFileRequest request,
        Caller caller,
        OverrideExchange exchange
    )
    {
        var count = await exchange.ImportAsync(
            caller.Viewer,
            request.Name ?? "",
            request.Text ?? "",
            request.Chosen,
            request.Reason
        );
        return caller.OkOrRefuse(count.Map(taken => new OverridesImported(taken)));
    }
}
