using Procedures.Api.Application.Operation.Demo;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Portal.Operation.Demo;

/// <summary>A cookie that names the case for which the demo has signed its visitor in. It is valid only for that account.</summary>
internal static class FollowedCase
{
    private const string CookieName = "demo-case";

    public static CaseId? Find(HttpContext http, Viewer viewer) =>
        http.Request.Cookies[CookieName]?.Split(' ') is [var id, var userName]
        && userName == viewer.UserName
        && Guid.TryParse(id, out var followed)
            ? new CaseId(followed)
            : null;

    public static void Save(HttpContext http, DemoLogin login)
    {
        var options = new CookieOptions
        {
            SameSite = SameSiteMode.Lax,
            HttpOnly = true,
            Secure = http.Request.IsHttps,
        };
        if (login.Case is { } followed)
            http.Response.Cookies.Append(CookieName, $"{followed} {login.UserName}", options);
        else
            http.Response.Cookies.Delete(CookieName, options);
    }
}
