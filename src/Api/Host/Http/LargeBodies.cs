using Microsoft.AspNetCore.Http.Features;
using Procedures.Api.Portal.Shared.Http;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Who sends more than an address takes is told so. A browser reads no answer before it has sent everything: what is too much is read to its end and thrown away,
/// or it would show a page of its own about a connection that broke.
/// </summary>
internal static class LargeBodies
{
    /// <summary>Nobody sends more by mistake; he gets the browser's page.</summary>
    private const long MostThrownAway = 512L * 1024 * 1024;

    public static WebApplication UseLargeBodies(this WebApplication app)
    {
        app.Use(
            async (http, next) =>
            {
                if (
                    http.Features.Get<IHttpMaxRequestBodySizeFeature>()
                        is not { IsReadOnly: false, MaxRequestBodySize: { } most } limit
                    || http.Request.ContentLength is not { } length
                    || length <= most
                )
                {
                    await next(http);
                    return;
                }
                if (length <= MostThrownAway && http.User.Identity?.IsAuthenticated == true)
                {
                    http.Features.Set(new BodyLimit(most));
                    limit.MaxRequestBodySize = null;
                    await http.Request.Body.CopyToAsync(Stream.Null, http.RequestAborted);
                }
                http.Response.StatusCode = StatusCodes.Status413PayloadTooLarge;
            }
        );
        return app;
    }
}
