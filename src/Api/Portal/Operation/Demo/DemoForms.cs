using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Operation.Demo;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;

namespace Procedures.Api.Portal.Operation.Demo;

/// <summary>The buttons that sign a visitor of the demo in as somebody. A real installation does not have these routes.</summary>
public static class DemoForms
{
    internal static void MapDemoForms(this RouteGroupBuilder forms, DemoMode demo)
    {
        if (!demo.On)
            return;
        forms.MapPost(DemoAddresses.Enter, EnterAsync).AllowAnonymous();
        forms.MapPost(DemoAddresses.Continue, ContinueAsync).RequireAuthorization(Policies.SignedIn);
    }

    private static async Task<IResult> EnterAsync(
        HttpContext http,
        [FromForm] DemoDoor door,
        DemoDoors doors,
        DemoClock clock,
        DemoEscalations escalations
    )
    {
        if (await doors.FindLoginAsync(door, http.Language()) is not { } login)
            return Results.LocalRedirect("/sign-in");
        if (door == DemoDoor.Clock && clock.IsMovable)
            await clock.AdvanceAsync();
        var emailUrl = door is DemoDoor.Clock or DemoDoor.Reminder
            ? await escalations.NewestUrlAsync() ?? await clock.NewestReminderUrlAsync()
            : null;
        return await SignInAsync(http, login with { Address = emailUrl ?? login.Address });
    }

    private static async Task<IResult> ContinueAsync(
        HttpContext http,
        [FromForm] Guid id,
        Caller caller,
        DemoBarQueries bars
    )
    {
        var caseId = new CaseId(id);
        var isFollowed = FollowedCase.Find(http, caller.Viewer) == caseId;
        return await bars.FindAsync(caller.Viewer, caseId, isFollowed, caller.Language) is { Seat: { } login }
            ? await SignInAsync(http, login)
            : Results.LocalRedirect($"/cases/{caseId}");
    }

    /// <summary>
    /// Signs in normally, with the demo's password. If the account has another password or a second factor, the visitor
    /// goes to the sign-in page.
    /// </summary>
    private static async Task<IResult> SignInAsync(HttpContext http, DemoLogin seat)
    {
        var signIns = http.RequestServices.GetRequiredService<SignIns>();
        if (
            await signIns.CheckAsync(http, seat.UserName, DemoMode.Password, code: null) is not { Account: { } account }
        )
            return Results.LocalRedirect(Addresses.WithQuery("/sign-in", ("to", seat.Address)));
        await http
            .RequestServices.GetRequiredService<BrowserSessions>()
            .SignInAsync(http, account, SignInMethod.PasswordAlone);
        FollowedCase.Save(http, seat);
        return Results.LocalRedirect(seat.Address);
    }
}
