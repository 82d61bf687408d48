using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Portal.Access;

/// <summary>Ties the cookie of a browser to a session on the server.</summary>
public sealed class BrowserSessions(Sessions sessions)
{
    private const string Scheme = CookieAuthenticationDefaults.AuthenticationScheme;

    /// <summary>Begins a session, and ends the one that this browser had.</summary>
    /// <param name="isOwnDevice">null if the form did not ask: the device then stays marked as this account's own
    /// device, if it already was</param>
    public async Task SignInAsync(HttpContext http, Account account, SignInMethod method, bool? isOwnDevice = null)
    {
        isOwnDevice ??= await OwnerOfDeviceAsync(http) == account.UserName;
        await EndAsync(http);
        var session = await sessions.BeginAsync(account, method, http.Origin(), isOwnDevice.Value);
        await WriteCookieAsync(http, account, session);
    }

    /// <summary>Returns the user name of whoever is signed in here and has marked the device as their own; null if nobody has.</summary>
    public async Task<string?> OwnerOfDeviceAsync(HttpContext http)
    {
        var user = (await http.AuthenticateAsync(Scheme)).Principal;
        if (
            user?.FindFirstValue(AccountClaims.Account) is not { } userName
            || user.FindFirstValue(AccountClaims.Session) is not { } session
        )
            return null;
        return await sessions.IsOnOwnDeviceAsync(userName, session) ? userName : null;
    }

    public async Task MarkOwnDeviceAsync(HttpContext http, Viewer viewer)
    {
        if (viewer.Session is { } session && sessions.MayMarkOwnDevice(session))
            await http.SignInAsync(Scheme, http.User, LifetimeOf(await sessions.MarkOwnDeviceAsync(session)));
    }

    /// <summary>Keeps this browser signed in after an act that has ended all sessions. Its earlier cookie is no longer valid.</summary>
    public async Task RenewAsync(HttpContext http, Viewer viewer, Account account)
    {
        if (viewer.Session is not { } session)
            return;
        await sessions.RestampAsync(session, account);
        await WriteCookieAsync(http, account, session);
    }

    /// <returns>the id_token, if the session began at the identity provider</returns>
    public async Task<string?> SignOutAsync(HttpContext http)
    {
        var session = http.User.FindFirstValue(AccountClaims.Session);
        var idToken = session is null ? null : await sessions.IdTokenAsync(session);
        await EndAsync(http);
        await http.SignOutAsync(Scheme);
        return idToken;
    }

    private async Task EndAsync(HttpContext http)
    {
        // The sign-in pages have no http.User, so the cookie is read directly.
        var user = (await http.AuthenticateAsync(Scheme)).Principal;
        if (user?.FindFirstValue(AccountClaims.Session) is { } session)
            await sessions.EndAsync(user.FindFirstValue(AccountClaims.Account)!, session);
    }

    private static Task WriteCookieAsync(HttpContext http, Account account, Session session)
    {
        var oneTime = account.OneTime && session.Kind != SessionKind.Provider;
        var claims = AccountClaims.Build(account.UserName, account.Name, account.Stamp, oneTime, session.Id);
        var identity = new ClaimsIdentity(claims, Scheme, AccountClaims.Name, roleType: null);
        return http.SignInAsync(Scheme, new ClaimsPrincipal(identity), LifetimeOf(session));
    }

    /// <summary>Only the cookie of one's own device survives closing the browser.</summary>
    private static AuthenticationProperties LifetimeOf(Session session) =>
        new() { ExpiresUtc = session.EndsAt.InVietnam, IsPersistent = session.IsOwnDevice };
}
