using Microsoft.AspNetCore.Antiforgery;
using Procedures.Api.Portal.Shared.Http;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Requires our page's token in the header RequestVerificationToken on every call that changes data and is signed in by cookie.
/// So another site cannot make a signed-in browser act through the API. Calls with a bearer token do not need it.
/// </summary>
internal static class ApiAntiforgery
{
    public static void UseApiAntiforgery(this WebApplication app) =>
        app.Use(
            async (http, next) =>
            {
                if (
                    http.IsApi()
                    && IsSignedInByCookie(http)
                    && !IsSafe(http.Request.Method)
                    && !await http.RequestServices.GetRequiredService<IAntiforgery>().IsRequestValidAsync(http)
                )
                    await Problems.Create(Problems.FormExpired, http).ExecuteAsync(http);
                else
                    await next(http);
            }
        );

    private static bool IsSignedInByCookie(HttpContext http) =>
        http.User.Identity?.IsAuthenticated == true && http.Request.Headers.Authorization.Count == 0;

    private static bool IsSafe(string method) =>
        HttpMethods.IsGet(method) || HttpMethods.IsHead(method) || HttpMethods.IsOptions(method);
}
