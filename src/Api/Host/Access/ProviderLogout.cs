using Microsoft.IdentityModel.JsonWebTokens;

namespace Procedures.Api.Host.Access;

/// <summary>The identity provider's notice that one of its sessions has ended, or all sessions of one person.</summary>
/// <param name="Session">the provider's own id of the session (sid)</param>
internal sealed record ProviderLogout(string Issuer, string? Subject, string? Session, DateTime IssuedAt)
{
    public static ProviderLogout From(JsonWebToken token) =>
        new(
            token.Issuer,
            TextOf(token, JwtRegisteredClaimNames.Sub),
            TextOf(token, JwtRegisteredClaimNames.Sid),
            token.IssuedAt
        );

    /// <summary>Whether it ends the session that began with this id_token.</summary>
    public bool EndsSession(string idToken)
    {
        var signIn = new JsonWebToken(idToken);
        var isOfAnotherPerson = Subject is not null && Subject != signIn.Subject;
        if (signIn.Issuer != Issuer || isOfAnotherPerson)
            return false;
        if (Session is not null && TextOf(signIn, JwtRegisteredClaimNames.Sid) is { } session)
            return session == Session;
        // A token that is sent again must not end a later sign-in. Both times come from the provider's clock.
        return Subject is not null && signIn.IssuedAt <= IssuedAt;
    }

    private static string? TextOf(JsonWebToken token, string claim) =>
        token.TryGetPayloadValue<string>(claim, out var text) && !string.IsNullOrEmpty(text) ? text : null;
}
