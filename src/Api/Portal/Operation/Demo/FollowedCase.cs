using Procedures.Api.Application.Operation.Demo;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Portal.Operation.Demo;

/// <summary>A cookie that names the case for which the demo has signed its visitor in. It is valid only for that account.</summary>
internal static class FollowedCase
{
    private const string Cookie = "demo-case";

    public static CaseId? Find(HttpContext http, Viewer viewer) =>
        http.Request.Cookies[Cookie]?.Split(' ') is [var id, var person]
        && person == viewer.UserName
        && Guid.TryParse(id, out var followed)
            ? new CaseId(followed)
            : null;

    public static void Keep(HttpContext http, DemoLogin seat)
    {
        var options = new CookieOptions
        {
            SameSite = SameSiteMode.Lax,
            HttpOnly = true,
            Secure = http.Request.IsHttps,
        };
        if (seat.Case is { } followed)
            http.Response.Cookies.Append(Cookie, $"{followed} {seat.UserName}", options);
        else
            http.Response.Cookies.Delete(Cookie, options);
    }
}
