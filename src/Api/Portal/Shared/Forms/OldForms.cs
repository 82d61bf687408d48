using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Components.Endpoints;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Demo;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Portal.Shared.Lists;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>The form of a page from before somebody else signed in is refused, and leads over the sign-in back to its page. What was typed is kept by the page (typing.js).</summary>
public static class OldForms
{
    public static void UseOldForms(this WebApplication app) =>
        app.Use(
            (http, next) =>
            {
                if (http.Features.Get<IAntiforgeryValidationFeature>() is not { IsValid: false })
                    return next(http);
                var path = http.Request.Path.Value;
                if (path is "/sign-in" or "/sign-in/link" or "/sign-out" or DemoForms.Enter && IsOurs(http.Request))
                {
                    http.Features.Set<IAntiforgeryValidationFeature>(new Taken());
                    return next(http);
                }
                if (http.IsCall())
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

    /// <summary>Where whoever sent an old form signs in, and from there back to its page. The search is posted from any page: back to where it was used.</summary>
    public static string SignInOf(HttpContext http)
    {
        var page =
            http.GetEndpoint()?.Metadata.GetMetadata<ComponentTypeMetadata>() is not null
                ? http.Request.Path + http.Request.QueryString
            : Uri.TryCreate(http.Request.Headers.Referer, UriKind.Absolute, out var from) ? from.PathAndQuery
            : null;
        return Addresses.With("/sign-in", ("to", page), ("old", "1"));
    }

    /// <summary>
    /// Sent by a page of ours, as the browser says in headers that no other site can write. Two tabs that open the sign-in page at once give each other old tokens;
    /// whoever types a name and a password there means them, and whoever signs out means whoever is signed in.
    /// </summary>
    private static bool IsOurs(HttpRequest request) =>
        request.Headers["Sec-Fetch-Site"] == "same-origin"
        || request.Headers.Origin.ToString() is { Length: > 0 } origin
            && origin == $"{request.Scheme}://{request.Host}";

    private sealed class Taken : IAntiforgeryValidationFeature
    {
        public bool IsValid => true;
        public Exception? Error => null;
    }
}
