using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;

namespace Procedures.Api.Portal.Access;

/// <summary>Who somebody is at the identity provider. Issuer and subject are his key.</summary>
/// <param name="Name">for showing only</param>
public sealed record NewcomerFromProvider(string Issuer, string Subject, string? Name)
{
    public ClaimsPrincipal Principal =>
        new(
            new ClaimsIdentity(
                [
                    new(AccountClaims.Issuer, Issuer),
                    new(AccountClaims.Account, Subject),
                    new(AccountClaims.Name, Name ?? ""),
                ],
                ProviderSignIn.Linking
            )
        );

    /// <summary>Whom the provider has just vouched for in this browser, with the token to sign out with; null: nobody.</summary>
    public static async Task<(NewcomerFromProvider Who, AuthenticationProperties Tokens)?> OfAsync(HttpContext http) =>
        await http.AuthenticateAsync(ProviderSignIn.Linking)
            is { Succeeded: true, Principal: var user, Properties: var properties }
            ? (
                new(
                    user.FindFirstValue(AccountClaims.Issuer)!,
                    user.FindFirstValue(AccountClaims.Account)!,
                    user.FindFirstValue(AccountClaims.Name) is { Length: > 0 } name ? name : null
                ),
                properties
            )
            : null;
}
