using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Portal.Access;

/// <summary>A person's identity at the identity provider. Issuer and subject are the key.</summary>
/// <param name="Name">for display only</param>
/// <param name="Session">the session that keeps the id_token on the server</param>
public sealed record UnlinkedIdentity(string Issuer, string Subject, string? Name, string Session)
{
    public ClaimsPrincipal Principal =>
        new(
            new ClaimsIdentity(
                [
                    new(AccountClaims.Issuer, Issuer),
                    new(AccountClaims.Account, Subject),
                    new(AccountClaims.Name, Name ?? ""),
                    new(AccountClaims.Session, Session),
                ],
                ProviderSignIn.LinkingScheme
            )
        );

    /// <summary>Returns the person whom the provider has just authenticated in this browser, or null.</summary>
    public static async Task<UnlinkedIdentity?> FindAsync(HttpContext http)
    {
        var user = (await http.AuthenticateAsync(ProviderSignIn.LinkingScheme)).Principal;
        if (user?.FindFirstValue(AccountClaims.Session) is not { } session)
            return null;
        return new(
            user.FindFirstValue(AccountClaims.Issuer)!,
            user.FindFirstValue(AccountClaims.Account)!,
            user.FindFirstValue(AccountClaims.Name) is { Length: > 0 } name ? name : null,
            session
        );
    }
}
