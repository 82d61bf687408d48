using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Host.Access;

/// <param name="ExpiresIn">seconds</param>
internal sealed record IssuedToken(string AccessToken, int ExpiresIn);

/// <summary>Ties the bearer token of a program to a session on the server.</summary>
internal sealed class TokenSessions(Sessions sessions, AccessTokens tokens)
{
    private static readonly int LifetimeSeconds = (int)AccessTokens.Lifetime.TotalSeconds;

    public async Task<IssuedToken> SignInAsync(HttpContext http, Account account)
    {
        var method = SignInMethod.PasswordAndAnyCode(account) with { Kind = SessionKind.Token };
        var session = await sessions.BeginAsync(account, method, http.Origin());
        var token = tokens.Issue(account.UserName, account.Name, session.Id, account.Stamp, account.OneTime);
        return new(token, LifetimeSeconds);
    }

    /// <summary>
    /// Gives the caller a new token after an action that has ended all sessions. The token lasts no longer than the
    /// caller's session.
    /// </summary>
    public async Task<IssuedToken> ReissueAsync(Viewer viewer, Account account)
    {
        var session = viewer.Session!;
        await sessions.RestampAsync(session, account);
        var token = tokens.Issue(account.UserName, account.Name, session.Id, account.Stamp);
        var secondsLeft = (int)sessions.TimeLeft(session).TotalSeconds;
        return new(token, Math.Min(secondsLeft, LifetimeSeconds));
    }
}
