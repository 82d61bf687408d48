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
            .MapGet("kinds", (Asking asking, OverrideQueries own) => own.Kinds(asking.Language))
            .Describe("ListRuleKinds", "The kinds of content that an office may override")
            .RequireAuthorization(Policies.SignedIn);
        rules
            .MapGet("changed", (Asking asking, OverrideQueries own) => own.Changed(asking.Viewer, asking.Language))
            .Describe("ListChangedRules", "Overridden content that a later release has changed")
            .RequireAuthorization(Policies.Rules);
        rules
            .MapGet("reviews", (Asking asking, RuleReviews reviews) => reviews.List(asking.Language))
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
            .MapPost("import", Take)
            .Describe("ImportOverrides", "Import a file of overrides")
            .RequireAuthorization(Policies.Rules);
        rules
            .MapGet("{kind}/{key}", One)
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
            .MapPost("{kind}", New)
            .Describe("AddRule", "Add content of the office's own")
            .RequireAuthorization(Policies.Rules);
    }

    /// <param name="kind">one of <c>GET /api/rules/kinds</c></param>
    /// <param name="only"><c>own</c> lists what the office has entered</param>
    private static Task<Page<OverrideItemView>> List(
        Asking asking,
        OverrideQueries own,
        string? kind,
        string? q,
        string? state,
        string? only,
        string? procedure,
        string? cursor
    ) => own.ListAsync(asking.Viewer, new(kind, q, state, only, procedure, cursor), asking.Language);

    private static async Task<Results<Ok<OverrideDetailView>, ProblemHttpResult>> One(
        string kind,
        string key,
        Asking asking,
        OverrideQueries own
    ) =>
        await own.FindAsync(asking.Viewer, kind, key, asking.Language) is { } thing
            ? TypedResults.Ok(thing)
            : asking.Refuse(Refusals.NotFound);

    private static Results<Ok<OverrideFormView>, ProblemHttpResult> Form(
        string kind,
        string key,
        DateOnly? from,
        Asking asking,
        OverrideCommands acts,
        Views views,
        CaseClock clock
    ) =>
        OwnKinds.Find(kind) is { } known && acts.Form(known, key, "", from ?? clock.Today) is var (fields, filled)
            ? TypedResults.Ok(
                new OverrideFormView(
                    OverrideFields.Of(fields, filled, views.Context(asking.Viewer, asking.Language)),
                    filled
                )
            )
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<OverridePreview>, ProblemHttpResult>> Preview(
        string kind,
        string key,
        OverrideRequest request,
        Asking asking,
        OverridePreviews previews
    )
    {
        var (preview, refusal) = await previews.OfAsync(asking.Viewer, kind, key, "", request, asking.Language);
        return preview is null ? asking.Refuse(refusal!) : TypedResults.Ok(preview);
    }

    /// <summary>
    /// Read the item's fields with <c>GET /api/rules/{kind}/{key}/form</c>. Send them as <c>typed</c>, with
    /// <c>from</c>, <c>basis</c>, <c>state</c> and <c>reason</c>. <c>shipped</c> returns to the shipped content.
    /// </summary>
    private static async Task<Results<Ok<OverrideDetailView>, ProblemHttpResult>> Enter(
        string kind,
        string key,
        OverrideRequest request,
        Asking asking,
        OverrideCommands acts,
        OverrideQueries own
    ) =>
        await acts.EnterAsync(asking.Viewer, kind, key, "", request) is { Refusal: { } refusal }
            ? asking.Refuse(refusal)
            : TypedResults.Ok((await own.FindAsync(asking.Viewer, kind, key, asking.Language))!);

    /// <param name="variant">one of the kind's variants, where it has some</param>
    private static async Task<Results<Created<OverrideDetailView>, ProblemHttpResult>> New(
        string kind,
        string? variant,
        OverrideRequest request,
        Asking asking,
        OverrideCommands acts,
        OverrideQueries own
    )
    {
        var (key, refusal) = await acts.EnterAsync(asking.Viewer, kind, null, variant ?? "", request);
        return refusal is null
            ? TypedResults.Created(
                $"/api/rules/{kind}/{Uri.EscapeDataString(key!)}",
                (await own.FindAsync(asking.Viewer, kind, key!, asking.Language))!
            )
            : asking.Refuse(refusal);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Keep(
        string kind,
        string key,
        int entry,
        Asking asking,
        OverrideCommands acts
    ) =>
        await acts.KeepAsync(asking.Viewer, kind, key, entry) is { } refusal
            ? asking.Refuse(refusal)
            : TypedResults.NoContent();

    /// <summary>Send the values that still hold.</summary>
    private static async Task<Results<Ok<ValuesConfirmed>, ProblemHttpResult>> Confirm(
        ReviewRequest request,
        Asking asking,
        RuleReviews reviews
    )
    {
        var (done, refusal) = await reviews.ConfirmAsync(asking.Viewer, request);
        return done is null ? asking.Refuse(refusal!) : TypedResults.Ok(done);
    }

    private static async Task<Results<Ok<IReadOnlyList<OverrideLineView>>, ProblemHttpResult>> PreviewImport(
        OverrideFileRequest request,
        Asking asking,
        OverrideExchange exchange
    )
    {
        var (lines, refusal) = await exchange.PreviewAsync(
            asking.Viewer,
            request.Name ?? "",
            request.Text ?? "",
            asking.Language
        );
        return lines is null ? asking.Refuse(refusal!) : TypedResults.Ok(lines);
    }

    private static async Task<Results<Ok<OverridesImported>, ProblemHttpResult>> Take(
        OverrideFileRequest request,
        Asking asking,
        OverrideExchange exchange
    )
    {
        var (taken, refusal) = await exchange.TakeAsync(
            asking.Viewer,
            request.Name ?? "",
            request.Text ?? "",
            request.Chosen,
            request.Reason
        );
        return refusal is null ? TypedResults.Ok(new OverridesImported(taken)) : asking.Refuse(refusal);
    }
}
