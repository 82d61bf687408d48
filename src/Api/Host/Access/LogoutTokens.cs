using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using Procedures.Api.Portal.Access;

namespace Procedures.Api.Host.Access;

/// <summary>Validates a logout token, as OpenID Connect Back-Channel Logout 1.0 demands in section 2.6.</summary>
internal sealed class LogoutTokens(IOptionsMonitor<OpenIdConnectOptions> options, TimeProvider time)
{
    private const string LogoutEvent = "http://schemas.openid.net/event/backchannel-logout";

    /// <summary>The specification only recommends its own type, so a token may also have the general one, or none.</summary>
    private static readonly string[] AllowedTypes = ["logout+jwt", "application/logout+jwt", "JWT", ""];

    private readonly JsonWebTokenHandler handler = new();

    /// <returns>the logout, or else an error message that quotes nothing from the token</returns>
    public async Task<(ProviderLogout? Logout, string? Fault)> ValidateAsync(string text)
    {
        // signature, algorithm, issuer, audience and expiry follow the rules of an id_token
        var provider = options.Get(ProviderSignIn.Scheme);
        var parameters = provider.TokenValidationParameters.Clone();
        parameters.ConfigurationManager = (BaseConfigurationManager)provider.ConfigurationManager!;
        var result = await handler.ValidateTokenAsync(text, parameters);
        if (!result.IsValid)
            return (null, FaultOf(result.Exception));

        var token = (JsonWebToken)result.SecurityToken;
        if (FaultOfContent(token, latestIssue: time.GetUtcNow().UtcDateTime + parameters.ClockSkew) is { } fault)
            return (null, fault);
        var logout = ProviderLogout.From(token);
        return logout is { Subject: null, Session: null } ? (null, "it has neither sub nor sid") : (logout, null);
    }

    private static string FaultOf(Exception invalid) =>
        invalid switch
        {
            SecurityTokenInvalidIssuerException => "it has the wrong issuer",
            SecurityTokenInvalidAudienceException => "it is meant for another client",
            SecurityTokenNoExpirationException => "it has no exp",
            SecurityTokenExpiredException => "it has expired",
            SecurityTokenNotYetValidException => "it is dated in the future",
            SecurityTokenInvalidSignatureException => "it is not signed with any of the provider's known keys",
            _ => "it is not a valid token",
        };

    private static string? FaultOfContent(JsonWebToken token, DateTime latestIssue)
    {
        if (!AllowedTypes.Contains(token.Typ, StringComparer.OrdinalIgnoreCase))
            return "it has the wrong type";
        if (!HasLogoutEvent(token))
            return "it has no logout event";
        if (token.TryGetClaim(JwtRegisteredClaimNames.Nonce, out _))
            return "it has a nonce";
        if (string.IsNullOrEmpty(token.Id))
            return "it has no jti";
        if (!token.TryGetClaim(JwtRegisteredClaimNames.Iat, out _))
            return "it has no iat";
        return token.IssuedAt > latestIssue ? "it is dated in the future" : null;
    }

    private static bool HasLogoutEvent(JsonWebToken token) =>
        token.TryGetPayloadValue<JsonElement>("events", out var events)
        && events.Property(LogoutEvent) is { ValueKind: JsonValueKind.Object };
}
