using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Procedures.Api.Application.Access;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Access;

/// <summary>Sign-in at the identity provider that the configuration names: authorisation code with PKCE.</summary>
internal static class OpenIdConnectRegistration
{
    /// <summary>How long a user may take to sign in at the provider, and to link a local account.</summary>
    private static readonly TimeSpan SignInTimeout = TimeSpan.FromHours(1);

    /// <summary>Never HS256, whose key would be the client's secret, and never "none".</summary>
    public static readonly string[] AsymmetricAlgorithms =
    [
        "RS256",
        "RS384",
        "RS512",
        "PS256",
        "PS384",
        "PS512",
        "ES256",
        "ES384",
        "ES512",
    ];

    /// <summary>Adds the provider if the configuration names one. Refuses incomplete settings with a one-sentence message.</summary>
    public static AuthenticationBuilder AddProceduresOpenIdConnect(
        this AuthenticationBuilder builder,
        IConfiguration configuration
    )
    {
        if (!configuration.NamesIdentityProvider())
            return builder;
        var authority = ReadAuthority(configuration);
        var client = ReadRequired(configuration, "ClientId");
        var secret = ReadRequired(configuration, "ClientSecret");
        builder.Services.AddScoped<ProviderSignInEvents>();
        builder.Services.AddSingleton<LogoutTokens>();
        // The package would log the provider's error text, which may name a person. Our events class logs each failure.
        builder.Services.AddLogging(logging => logging.AddFilter(typeof(OpenIdConnectHandler).FullName, LogLevel.None));
        return builder
            .AddCookie(ProviderSignIn.LinkingScheme, options =>
            {
                options.Cookie.Name = ProviderSignIn.LinkingScheme;
                options.Cookie.Path = "/sign-in";
                options.Cookie.SameSite = SameSiteMode.Lax;
                options.Cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
                options.ExpireTimeSpan = SignInTimeout;
                options.SlidingExpiration = false;
            })
            .AddOpenIdConnect(ProviderSignIn.Scheme, options =>
            {
                options.Authority = authority.OriginalString.TrimEnd('/');
                options.ClientId = client;
                options.ClientSecret = secret;
                options.RequireHttpsMetadata = !authority.IsLoopback;
                options.CallbackPath = "/sign-in/callback";
                options.SignedOutCallbackPath = "/signed-out";
                // disabled, because anybody who made a browser open this path could sign its user out
                options.RemoteSignOutPath = PathString.Empty;
                options.EventsType = typeof(ProviderSignInEvents);
                options.SignInScheme = options.SignOutScheme = CookieAuthenticationDefaults.AuthenticationScheme;
                options.ResponseType = OpenIdConnectResponseType.Code;
                // the response is a top-level GET, which SameSite=Lax allows; None would need HTTPS even on localhost
                options.ResponseMode = OpenIdConnectResponseMode.Query;
                options.CorrelationCookie.SameSite = options.NonceCookie.SameSite = SameSiteMode.Lax;
                options.CorrelationCookie.SecurePolicy = options.NonceCookie.SecurePolicy =
                    CookieSecurePolicy.SameAsRequest;
                options.RemoteAuthenticationTimeout = options.ProtocolValidator.NonceLifetime = SignInTimeout;
                options.PushedAuthorizationBehavior = PushedAuthorizationBehavior.Disable;
                options.RefreshInterval = TimeSpan.FromSeconds(30);
                options.TokenValidationParameters.ValidAlgorithms = AsymmetricAlgorithms;
                options.TokenValidationParameters.ClockSkew = TimeSpan.FromMinutes(2);
                options.MapInboundClaims = false;
                options.ClaimActions.Clear();
                options.DisableTelemetry = true;
            });
    }

    private static Uri ReadAuthority(IConfiguration configuration)
    {
        var configured = configuration["OpenIdConnect:Authority"]!.Trim();
        return
            Uri.TryCreate(configured, UriKind.Absolute, out var address)
            && (address.Scheme == Uri.UriSchemeHttps || address.Scheme == Uri.UriSchemeHttp && address.IsLoopback)
            ? address
            : throw new ConfigurationFaultException(
                $"OpenIdConnect:Authority phải là địa chỉ https của hệ thống đăng nhập, không phải “{configured}”.",
                $"OpenIdConnect:Authority must be the identity provider's https address, not '{configured}'."
            );
    }

    private static string ReadRequired(IConfiguration configuration, string name) =>
        configuration[$"OpenIdConnect:{name}"] is { } value && !string.IsNullOrWhiteSpace(value)
            ? value
            : throw new ConfigurationFaultException(
                $"Thiếu OpenIdConnect:{name}: đã có OpenIdConnect:Authority thì phải có cả mục này.",
                $"OpenIdConnect:{name} is missing. It is required when OpenIdConnect:Authority is set."
            );
}
