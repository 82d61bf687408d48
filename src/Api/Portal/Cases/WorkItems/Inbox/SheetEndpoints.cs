using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Cases.WorkItems.Steps;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Portal.Cases.WorkItems.Inbox;

/// <summary>Saves a shared sheet while somebody types, like the form of a single step. It completes nothing and notifies nobody.</summary>
internal static class SheetEndpoints
{
    public static void MapSheets(this IEndpointRouteBuilder routes) =>
        // CookieCalls has already checked the token that a call with a cookie needs
        routes
            .MapPost("/api/work-items/sheets/{sheet}/draft", Save)
            .RequireAuthorization(Policies.SignedIn)
            .DisableAntiforgery();

    private static async Task<IResult> Save(
        string sheet,
        Caller caller,
        SheetDrafts drafts,
        SheetTypists typists,
        HttpContext http
    )
    {
        if (http.Request.ContentLength is not <= AutosaveEndpoints.MaxBytes)
            return Problems.Create(Refusals.TooLarge(AutosaveEndpoints.MaxBytes), http);
        if (!http.Request.HasFormContentType)
            return Problems.Create(Problems.WrongType, http);
        if (SheetKey.Read(sheet) is not { } key || !await drafts.MayEditAsync(caller.Viewer, key))
            return Problems.Create(Refusals.NotFound, http);
        var typed = new SheetForm(EmptySheet, await http.Request.ReadFormAsync(http.RequestAborted));
        if (typed.CheckLengthLimits() is { } tooLong)
            return Problems.Create(tooLong, http);
        if (await drafts.SaveAsync(caller.Viewer, key, typed.ToDraft(), typed.DraftVersion) is { } saved)
            return TypedResults.Ok(
                new AutosaveEndpoints.TypingAnswer(
                    saved.Version,
                    string.Join(
                        ". ",
                        new[]
                        {
                            DisplayFormat.DraftSaved(saved.At.InVietnam, caller.Language),
                            await typists.DescribeAsync(caller.Viewer.Person, key, caller.Language),
                        }.OfType<string>()
                    )
                )
            );
        var storedDraft = await drafts.FindAsync(caller.Viewer, key);
        return Problems.Create(
            Refusal.StaleVersion,
            http,
            storedDraft is null ? null : new Dictionary<string, object?> { ["version"] = storedDraft.Version }
        );
    }

    private static readonly BulkCompletionView EmptySheet = new([], [], [], [], null, [], null);
}
