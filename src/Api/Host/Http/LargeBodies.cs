using Microsoft.AspNetCore.Http.Features;
using Procedures.Api.Portal.Shared.Http;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Tells the sender that a body is too large. A browser reads no response until it has sent everything, so the body is read to its end and
/// discarded. Otherwise the browser would show its own page about a broken connection.
/// </summary>
internal static class LargeBodies
{
    /// <summary>Nobody sends more than this by mistake. Such a sender gets the browser's own error page.</summary>
    private const long MaxDiscardedBytes = 512L * 1024 * 1024;

    public static void UseLargeBodies(this WebApplication app) =>
        app.Use(
            async (http, next) =>
            {
                if (
                    http.Features.Get<IHttpMaxRequestBodySizeFeature>()
                        is not { IsReadOnly: false, MaxRequestBodySize: { } maxBytes } limit
                    || http.Request.ContentLength is not { } length
                    || length <= maxBytes
                )
                {
                    await next(http);
                    return;
                }
                if (length <= MaxDiscardedBytes && http.User.Identity?.IsAuthenticated == true)
                {
                    http.Features.Set(new BodyLimit(maxBytes));
                    limit.MaxRequestBodySize = null;
                    await http.Request.Body.CopyToAsync(Stream.Null, http.RequestAborted);
                }
                http.Response.StatusCode = StatusCodes.Status413PayloadTooLarge;
            }
        );
}
