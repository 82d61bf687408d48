using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Components.Endpoints;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Portal.Shared.Lists;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>
/// Refuses a form whose page was opened before somebody else signed in, and redirects through the sign-in back to that page. The page's
/// script keeps what was typed.
/// </summary>
public static class ExpiredForms
{
    public static void UseExpiredForms(this WebApplication app) =>
        app.Use(
            (http, next) =>
            {
                if (http.Features.Get<IAntiforgeryValidationFeature>() is not { IsValid: false })
                    return next(http);
                var path = http.Request.Path.Value;
                if (
                    path is "/sign-in" or "/sign-in/link" or "/sign-out" or DemoAddresses.Enter
                    && IsSameOrigin(http.Request)
                )
                {
                    http.Features.Set<IAntiforgeryValidationFeature>(new AcceptedToken());
                    return next(http);
                }
                if (http.IsProgramCall())
                    http.Response.StatusCode = StatusCodes.Status400BadRequest;
                else
                    http.Response.Redirect(
                        path switch
                        {
                            "/sign-out" => path,
                            "/sign-in" => http.WithQuery("old", "1"),
                            _ => SignInOf(http),
                        }
                    );
                return Task.CompletedTask;
            }
        );

    /// <summary>
    /// Returns the sign-in address for an old form, which leads back to the form's page. The search is posted from any page, so it leads
    /// back to the referring page.
    /// </summary>
    public static string SignInOf(HttpContext http)
    {
        var page =
            http.GetEndpoint()?.Metadata.GetMetadata<ComponentTypeMetadata>() is not null
                ? http.Request.Path + http.Request.QueryString
            : Uri.TryCreate(http.Request.Headers.Referer, UriKind.Absolute, out var from) ? from.PathAndQuery
            : null;
        return Addresses.WithQuery("/sign-in", ("to", page), ("old", "1"));
    }

    /// <summary>
    /// Checks that one of our own pages sent the request, using headers that no other site can set. An old token is then accepted for
    /// signing in and out. Two tabs that open the sign-in page at once invalidate each other's tokens, but the user still means to sign in.
    /// A sign-out applies to whoever is signed in.
    /// </summary>
    private static bool IsSameOrigin(HttpRequest request) =>
        request.Headers["Sec-Fetch-Site"] == "same-origin"
        || request.Headers.Origin.ToString() is { Length: > 0 } origin
            && origin == $"{request.Scheme}://{request.Host}";

    private sealed class AcceptedToken : IAntiforgeryValidationFeature
    {
        public bool IsValid => true;
        public Exception? Error => null;
    }
}
