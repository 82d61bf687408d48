using System.Buffers.Text;
using Microsoft.AspNetCore.Authentication;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Portal.Access;

/// <summary>Signs in and out at the identity provider. Our own pages still work when the provider does not answer.</summary>
public static partial class ProviderSignIn
{
    public const string Scheme = "OpenIdConnect";

    /// <summary>The scheme for a person whom the provider has authenticated, but who is not yet linked to an account here.</summary>
    public const string LinkingScheme = "linking";

    /// <summary>The parameter of a sign-out that holds the id_token of its session.</summary>
    public const string IdToken = "id_token";

    public static async Task<IResult> BeginAsync(
        HttpContext http,
        IConfiguration configuration,
        ILogger<SignIns> log,
        string? to
    )
    {
        if (!configuration.NamesIdentityProvider())
            return Results.LocalRedirect(Addresses.WithQuery("/sign-in", ("to", to)));
        try
        {
            await http.ChallengeAsync(Scheme, new AuthenticationProperties { RedirectUri = Addresses.Local(to) });
            return Results.Empty;
        }
        catch (InvalidOperationException exception)
        {
            LogUnavailable(log, exception);
            return Results.LocalRedirect(Addresses.WithQuery("/sign-in", ("failed", "identity-provider"), ("to", to)));
        }
    }

    /// <summary>
    /// The sign-in has had a second factor if its id_token says so, or if the setting
    /// OpenIdConnect:RequiresSecondFactor says that the provider always requires one.
    /// </summary>
    /// <param name="idToken">an id_token that has already been validated</param>
    public static SignInMethod MethodOf(string idToken, IConfiguration configuration)
    {
        var hasSecondFactor =
            configuration.GetValue("OpenIdConnect:RequiresSecondFactor", false) || NamesSecondFactor(idToken);
        return new(SessionKind.Provider, hasSecondFactor) { IdToken = idToken };
    }

    /// <summary>Reads the authentication methods of RFC 8176.</summary>
    private static bool NamesSecondFactor(string idToken)
    {
        using var claims = JsonDocument.Parse(Base64Url.DecodeFromChars(idToken.Split('.')[1]));
        if (!claims.RootElement.TryGetProperty("amr", out var listed) || listed.ValueKind != JsonValueKind.Array)
            return false;
        var methods = listed.EnumerateArray().Select(method => method.ToString()).ToHashSet();
        return methods.Contains("mfa") || (methods.Contains("pwd") && methods.Overlaps(["otp", "hwk", "swk", "sms"]));
    }

    /// <summary>Where the browser signs out at the provider. Null when the provider has no such page or does not answer.</summary>
    public static async Task<string?> SignOutAddressAsync(HttpContext http, string idToken)
    {
        var properties = new AuthenticationProperties();
        properties.SetParameter(IdToken, idToken);
        try
        {
            await http.SignOutAsync(Scheme, properties);
        }
        catch (InvalidOperationException exception)
        {
            LogUnavailable(http.RequestServices.GetRequiredService<ILogger<SignIns>>(), exception);
        }
        return properties.RedirectUri;
    }

    [LoggerMessage(LogLevel.Warning, "The identity provider is not responding.")]
    private static partial void LogUnavailable(ILogger log, Exception fault);
}
