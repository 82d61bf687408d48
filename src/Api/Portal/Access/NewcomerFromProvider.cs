using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;

namespace Procedures.Api.Portal.Access;

/// <summary>Who somebody is at the identity provider. Issuer and subject are his key.</summary>
/// <param name="Name">for showing only</param>
/// <param name="Session">keeps his id_token on the server</param>
public sealed record NewcomerFromProvider(string Issuer, string Subject, string? Name, string Session)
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
                ProviderSignIn.Linking
            )
        );

    /// <summary>Whom the provider has just vouched for in this browser; null: nobody.</summary>
    public static async Task<NewcomerFromProvider?> OfAsync(HttpContext http)
    {
        var user = (await http.AuthenticateAsync(ProviderSignIn.Linking)).Principal;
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
