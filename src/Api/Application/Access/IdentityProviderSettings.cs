namespace Procedures.Api.Application.Access;

public static class IdentityProviderSettings
{
    /// <summary>Whether the configuration names an identity provider.</summary>
    public static bool NamesIdentityProvider(this IConfiguration configuration) =>
        !string.IsNullOrWhiteSpace(configuration["OpenIdConnect:Authority"]);
}
