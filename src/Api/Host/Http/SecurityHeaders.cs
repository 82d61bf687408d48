using Procedures.Api.Portal.Shared.Http;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Headers that forbid a browser to run foreign or inline scripts, show our pages in a frame, guess content types, or
/// cache API responses.
/// </summary>
internal static class SecurityHeaders
{
    private const string Policy =
        "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; font-src 'self'; connect-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    public static void UseSecurityHeaders(this WebApplication app) =>
        app.Use(
            (http, next) =>
            {
                AddTo(http.Response.Headers);
                if (http.IsApi())
                    http.Response.Headers.CacheControl = "no-store";
                // without this, a service worker would serve only the folder of its script
                if (http.Request.Path == "/portal-app/worker.js")
                    http.Response.Headers["Service-Worker-Allowed"] = "/";
                return next(http);
            }
        );

    public static void AddTo(IHeaderDictionary headers)
    {
        headers.ContentSecurityPolicy = Policy;
        headers.XContentTypeOptions = "nosniff";
        headers.XFrameOptions = "DENY";
        headers["Referrer-Policy"] = "same-origin";
        headers["Permissions-Policy"] = "camera=(), geolocation=(), microphone=()";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
    }
}
