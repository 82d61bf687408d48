using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Portal.Access;

/// <summary>Ties the cookie of a browser to a session on the server.</summary>
public sealed class BrowserSessions(Sessions sessions)
{
    private const string Scheme = CookieAuthenticationDefaults.AuthenticationScheme;

    /// <summary>Begins a session, and ends the one that this browser had.</summary>
    /// <param name="idToken">of a sign-in at the identity provider</param>
    public async Task SignInAsync(HttpContext http, Account account, string? idToken = null)
    {
        await EndAsync(http);
        var kind = idToken is null ? SessionKind.Password : SessionKind.Provider;
        var session = await sessions.BeginAsync(account, kind, http.Origin(), idToken);
        await WriteCookieAsync(http, account, session);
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
        // The sign-in pages have no http.User, so the cookie itself is asked.
        var user = (await http.AuthenticateAsync(Scheme)).Principal;
        if (user?.FindFirstValue(AccountClaims.Session) is { } session)
            await sessions.EndAsync(user.FindFirstValue(AccountClaims.Account)!, session);
    }

    private static Task WriteCookieAsync(HttpContext http, Account account, Session session)
    {
        var oneTime = account.OneTime && session.Kind != SessionKind.Provider;
        var claims = AccountClaims.Of(account.UserName, account.Name, account.Stamp, oneTime, session.Id);
        var identity = new ClaimsIdentity(claims, Scheme, AccountClaims.Name, roleType: null);
        var lifetime = new AuthenticationProperties { ExpiresUtc = session.EndsAt.InVietnam };
        return http.SignInAsync(Scheme, new ClaimsPrincipal(identity), lifetime);
    }
}
