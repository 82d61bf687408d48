using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Forms;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Rules;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Running;
using Procedures.Own;

namespace Procedures.Api.Host.Endpoints.Rules;

/// <param name="Fields">in the same format as the fields of a step's form</param>
/// <param name="Filled">the values that are valid on the day</param>
public sealed record OverrideFormView(IReadOnlyList<FieldView> Fields, JsonElement? Filled);

/// <summary>A file's text and name. The name's extension gives the format.</summary>
/// <param name="Chosen">the lines to take; null: everything that is new</param>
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
        var rules = routes.MapGroup("/api/rules").WithTags("Rules");
        rules
            .MapGet("", List)
            .Describe("ListRules", "Rules and other content that an office may override")
            .RequireAuthorization(Policies.SignedIn);
        rules
            .MapGet("kinds", (Caller caller, OverrideQueries queries) => queries.Kinds(caller.Language))
            .Describe("ListRuleKinds", "The kinds of content that an office may override")
            .RequireAuthorization(Policies.SignedIn);
        rules
            .MapGet("changed", (Caller caller, OverrideQueries queries) =>
                queries.Changed(caller.Viewer, caller.Language)
            )
            .Describe("ListChangedRules", "Overridden content that a later release has changed")
            .RequireAuthorization(Policies.Rules);
        rules
            .MapGet("reviews", (Caller caller, RuleReviews reviews) => reviews.List(caller.Language))
            .Describe("ListRuleReviews", "Values that rest on a replaced text")
            .WithDescription(
                "These values rest on a text that has been replaced. In other answers they have `replacedBy`."
            )
            .RequireAuthorization(Policies.Rules);
        rules
            .MapPost("reviews", Confirm)
            .Describe("ConfirmRules", "Confirm that values still hold under the text in force")
            .RequireAuthorization(Policies.Rules);
        rules
            .MapGet("export", (OverrideExchange exchange) => OverrideFiles.Download(exchange))
            .Describe("ExportOverrides", "All overrides as one file")
            .WithDescription("An import takes this file as `text`.")
            .RequireAuthorization(Policies.Rules);
        rules
            .MapPost("import/preview", PreviewImport)
            .Describe("PreviewOverrideImport", "What a file of overrides would bring")
            .RequireAuthorization(Policies.Rules);
        rules
            .MapPost("import", Import)
            .Describe("ImportOverrides", "Import a file of overrides")
            .RequireAuthorization(Policies.Rules);
        rules
            .MapGet("{kind}/{key}", Get)
            .Describe("GetRule", "What holds of one rule, and since when")
            .RequireAuthorization(Policies.SignedIn);
        rules
            .MapGet("{kind}/{key}/form", Form)
            .Describe("GetRuleForm", "The form that changes a rule")
            .RequireAuthorization(Policies.Rules);
        rules
            .MapPost("{kind}/{key}/preview", Preview)
            .Describe("PreviewOverride", "What an override would change")
            .RequireAuthorization(Policies.Rules);
        rules
            .MapPost("{kind}/{key}", Enter)
            .Describe("OverrideRule", "Override a rule from a day on")
            .RequireAuthorization(Policies.Rules);
        rules
            .MapPost("{kind}/{key}/keep", Keep)
            .Describe("KeepOverride", "Keep an override although the shipped rule has changed")
            .RequireAuthorization(Policies.Rules);
        rules
            .MapPost("{kind}", Create)
            .Describe("AddRule", "Add content of the office's own")
            .RequireAuthorization(Policies.Rules);
    }

    /// <param name="kind">one of <c>GET /api/rules/kinds</c></param>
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

    private static Results<Ok<OverrideFormView>, ProblemHttpResult> Form(
        string kind,
        string key,
        DateOnly? from,
        Caller caller,
        OverrideCommands commands,
        ViewContexts views,
        CaseClock clock
    ) =>
        OwnKinds.Find(kind) is { } known && commands.Form(known, key, "", from ?? clock.Today) is var (fields, filled)
            ? TypedResults.Ok(
                new OverrideFormView(
                    OverrideFields.Of(fields, filled, views.Context(caller.Viewer, caller.Language)),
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
    )
    {
        var (preview, refusal) = await previews.OfAsync(caller.Viewer, kind, key, "", request, caller.Language);
        return preview is null ? caller.Refuse(refusal!) : TypedResults.Ok(preview);
    }

    /// <summary>
    /// Read the item's fields with <c>GET /api/rules/{kind}/{key}/form</c>. Send them as <c>typed</c>, with
    /// <c>from</c>, <c>basis</c>, <c>state</c> and <c>reason</c>. <c>shipped</c> returns to the shipped content.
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

    /// <param name="variant">one of the kind's variants, where it has some</param>
    private static async Task<Results<Created<OverrideDetailView>, ProblemHttpResult>> Create(
        string kind,
        string? variant,
        OverrideRequest request,
        Caller caller,
        OverrideCommands commands,
        OverrideQueries queries
    )
    {
        var (key, refusal) = await commands.EnterAsync(caller.Viewer, kind, null, variant ?? "", request);
        return refusal is null
            ? TypedResults.Created(
                $"/api/rules/{kind}/{Uri.EscapeDataString(key!)}",
                (await queries.FindAsync(caller.Viewer, kind, key!, caller.Language))!
            )
            : caller.Refuse(refusal);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Keep(
        string kind,
        string key,
        int entry,
        Caller caller,
        OverrideCommands commands
    ) => caller.NoContentOrRefuse(await commands.KeepAsync(caller.Viewer, kind, key, entry));

    /// <summary>Send the values that still hold.</summary>
    private static async Task<Results<Ok<ValuesConfirmed>, ProblemHttpResult>> Confirm(
        ReviewRequest request,
        Caller caller,
        RuleReviews reviews
    )
    {
        var (confirmed, refusal) = await reviews.ConfirmAsync(caller.Viewer, request);
        return confirmed is null ? caller.Refuse(refusal!) : TypedResults.Ok(confirmed);
    }

    private static async Task<Results<Ok<IReadOnlyList<OverrideLineView>>, ProblemHttpResult>> PreviewImport(
        OverrideFileRequest request,
        Caller caller,
        OverrideExchange exchange
    )
    {
        var (lines, refusal) = await exchange.PreviewAsync(
            caller.Viewer,
            request.Name ?? "",
            request.Text ?? "",
            caller.Language
        );
        return lines is null ? caller.Refuse(refusal!) : TypedResults.Ok(lines);
    }

    private static async Task<Results<Ok<OverridesImported>, ProblemHttpResult>> Import(
        OverrideFileRequest request,
        Caller caller,
        OverrideExchange exchange
    )
    {
        var (count, refusal) = await exchange.ImportAsync(
            caller.Viewer,
            request.Name ?? "",
            request.Text ?? "",
            request.Chosen,
            request.Reason
        );
        return refusal is null ? TypedResults.Ok(new OverridesImported(count)) : caller.Refuse(refusal);
    }
}
