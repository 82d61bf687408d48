using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Portal.Cases.WorkItems.Steps;

/// <summary>
/// Saves a step's form while somebody types. The page posts its current values, and they become the signed-in user's draft. It completes
/// nothing, ticks nothing and notifies nobody. The JSON equivalent is PUT /api/work-items/{id}/draft.
/// </summary>
internal static class AutosaveEndpoints
{
    /// <summary>Autosave sends only text. Files are sent with the form's own buttons.</summary>
    public const int MaxBytes = 512 * 1024;

    public sealed record TypingAnswer(int Version, string Words);

    public static void MapAutosave(this IEndpointRouteBuilder routes) =>
        // CookieCalls has already checked the token that a call with a cookie needs
        routes
            .MapPost("/api/work-items/{id}/draft", Save)
            .RequireAuthorization(Policies.SignedIn)
            .DisableAntiforgery();

    private static async Task<IResult> Save(
        string id,
        Caller caller,
        WorkItemQueries work,
        WorkItemCommands commands,
        HttpContext http
    )
    {
        if (http.Request.ContentLength is not <= MaxBytes)
            return Problems.Create(Refusals.TooLarge(MaxBytes), http);
        if (!http.Request.HasFormContentType)
            return Problems.Create(Problems.WrongType, http);
        if (
            !WorkItemKey.TryParse(id, out var key)
            || await work.WorkItemAsync(caller.Viewer, key, caller.Language) is not { } item
        )
            return Problems.Create(Refusals.NotFound, http);
        if (item is { State: not ("done" or "closed"), Mine: false, OnBehalf: false, ClaimedBy: null })
            return Problems.Create(Refusal.NotYours, http);
        var form = await http.Request.ReadFormAsync(http.RequestAborted);
        var typed = form.ContainsKey(PostedStep.PassagesOnly)
            ? PostedStep.ReadPassages(item, await commands.RequestFromDraftAsync(caller.Viewer, key), form)
            : PostedStep.Read(item, form);
        var saving = await commands.SaveDraftAsync(caller.Viewer, key, typed.Draft);
        return saving.Saved is { } saved
            ? TypedResults.Ok(
                new TypingAnswer(saved.Version, DisplayFormat.DraftSaved(saved.At.InVietnam, caller.Language))
            )
            : Problems.Create(
                saving.Refusal!,
                http,
                saving.Other is { } other ? new Dictionary<string, object?> { ["version"] = other.Version } : null
            );
    }
}
