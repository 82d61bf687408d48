using System.Security.Claims;
using System.Text;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authorization;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Endpoints.Operation.Systems;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Access;

/// <summary>Signing in: a cookie for pages, a bearer token for the API, an identity provider when the configuration names one.</summary>
internal static class AccessRegistration
{
    private const string SelectorScheme = "by-address";
    private const string TokenKeyName = "Access:TokenKey";
    private const string SessionCookie = "session";

    private static readonly TimeSpan CookieRenewal = TimeSpan.FromHours(1);

    public static IServiceCollection AddAccess(this IServiceCollection services, IConfiguration configuration)
    {
        CheckTokenKey(configuration[TokenKeyName]);
        services.AddHttpContextAccessor();
        services.AddScoped<CurrentViewer>();
        services.AddSingleton<RequestLimiter>();
        services.AddSingleton<SignInThrottle>();
        services.AddSingleton<KnownBrowsers>();
        services.AddSingleton<PasswordProofs>();
        services.AddSingleton<AuthenticatorOffers>();
        services.AddSingleton<PasskeyForms>();
        services.AddSingleton<SentCodes>();
        services.AddSingleton<SignIns>();
        services.AddSingleton<SlipSignIns>();
        services.AddSingleton<BrowserSessions>();
        services.AddSingleton<TokenSessions>();
        services.AddSingleton<IAuthorizationHandler, KnownViewerHandler>();
        services.AddSingleton<IAuthorizationMiddlewareResultHandler, SessionRefusalHandler>();
        services.AddAuthorization(Policies.Add);
        services.AddAntiforgery(options =>
        {
            options.Cookie.Name = "form";
            // with Strict, a page opened from an email would get a new cookie, which would invalidate the forms in all
            // other tabs
            options.Cookie.SameSite = SameSiteMode.Lax;
            options.Cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
        });
        services
            .AddAuthentication(options =>
            {
                options.DefaultScheme = SelectorScheme;
                options.DefaultSignInScheme = CookieAuthenticationDefaults.AuthenticationScheme;
            })
            // A signed-in browser reads the API with its cookie.
            // A call that changes data also needs our page's antiforgery token.
            .AddPolicyScheme(SelectorScheme, null, options => options.ForwardDefaultSelector = SchemeOf)
            .AddCookie(options =>
            {
                options.Cookie.Name = SessionCookie;
                options.Cookie.HttpOnly = true;
                options.Cookie.SameSite = SameSiteMode.Lax;
                options.Cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
                // The session on the server decides when a cookie expires. Only a persistent cookie, on a personal
                // device, is renewed by later visits.
                options.SlidingExpiration = true;
                options.Events.OnCheckSlidingExpiration = context =>
                {
                    context.ShouldRenew = context.Properties.IsPersistent && context.ElapsedTime >= CookieRenewal;
                    return Task.CompletedTask;
                };
                options.LoginPath = "/sign-in";
                options.AccessDeniedPath = "/status/403";
                options.ReturnUrlParameter = "to";
                // A page request is redirected to the sign-in page. An API call gets the status code.
                options.Events.OnRedirectToLogin = context =>
                    RedirectOrSetStatus(context, StatusCodes.Status401Unauthorized);
                options.Events.OnRedirectToAccessDenied = context =>
                    RedirectOrSetStatus(context, StatusCodes.Status403Forbidden);
            })
            .AddProceduresBearer(LoadTokenKey)
            .AddScheme<AuthenticationSchemeOptions, ServiceTokenHandler>(Policies.Service, null)
            .AddProceduresOpenIdConnect(configuration);
        return services;
    }

    /// <summary>
    /// Treats requests to the sign-in page as anonymous, even if somebody has signed in in another tab.
    /// Its form was made for an anonymous user, and the typed name and password must be used. The same applies to the start page of a demo.
    /// </summary>
    public static void UseAnonymousSignInPages(this WebApplication app) =>
        app.Use(
            (http, next) =>
            {
                if (
                    http.Request.Path.Value
                    is "/sign-in"
                        or "/sign-in/link"
                        or "/sign-in/forgotten"
                        or DemoAddresses.StartPage
                        or DemoAddresses.Enter
                )
                    http.User = new ClaimsPrincipal(new ClaimsIdentity());
                return next(http);
            }
        );

    private static string SchemeOf(HttpContext http)
    {
        if (http.Request.Path.StartsWithSegments(ServiceEndpoints.Prefix, StringComparison.Ordinal))
            return Policies.Service;
        var usesCookie =
            http.Request.Headers.Authorization.Count == 0 && http.Request.Cookies.ContainsKey(SessionCookie);
        return http.IsProgramCall() && !usesCookie
            ? BearerRegistration.Scheme
            : CookieAuthenticationDefaults.AuthenticationScheme;
    }

    private static Task RedirectOrSetStatus(RedirectContext<CookieAuthenticationOptions> context, int status)
    {
        if (context.HttpContext.IsProgramCall())
            context.Response.StatusCode = status;
        else if (status == StatusCodes.Status401Unauthorized && IsDemoHomePage(context.HttpContext))
            context.Response.Redirect(DemoAddresses.StartPage + context.Request.QueryString);
        else
            context.Response.Redirect(
                status == StatusCodes.Status401Unauthorized && HttpMethods.IsPost(context.Request.Method)
                    ? ExpiredForms.SignInOf(context.HttpContext)
                    : context.RedirectUri
            );
        return Task.CompletedTask;
    }

    private static bool IsDemoHomePage(HttpContext http) =>
        http.Request.Path == "/" && http.RequestServices.GetRequiredService<DemoMode>().On;

    private static void CheckTokenKey(string? configured)
    {
        if (string.IsNullOrEmpty(configured) || Encoding.UTF8.GetByteCount(configured) >= AccessTokenKey.MinBytes)
            return;
        throw new ConfigurationFaultException(
            $"{TokenKeyName} phải dài ít nhất {AccessTokenKey.MinBytes} ký tự; để trống thì hệ thống tự tạo.",
            $"{TokenKeyName} must be at least {AccessTokenKey.MinBytes} characters long. Leave it empty to generate a key automatically."
        );
    }

    /// <summary>Returns the key that all nodes share. It is generated once and stored. A configured key takes precedence.</summary>
    private static AccessTokenKey LoadTokenKey(IServiceProvider provider)
    {
        if (provider.GetRequiredService<IConfiguration>()[TokenKeyName] is { Length: > 0 } configured)
            return new AccessTokenKey(Encoding.UTF8.GetBytes(configured));
        var settings = provider.GetRequiredService<SettingStore>();
        // This blocks, because a service factory cannot await. It runs once, when the first token is issued or checked.
        var key = Task.Run(() => settings.GetOrAddKeyAsync(SignInKeys.TokenKeySetting)).GetAwaiter().GetResult();
        return new AccessTokenKey(key);
    }
}
