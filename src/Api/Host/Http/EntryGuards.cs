using System.Net;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Outside the demo, refuses remote requests without HTTPS, and all requests while sign-in is closed after a restore.
/// It runs before any cookie, token or form is read. The responses are plain text, because a page would set a cookie.
/// The health routes are exempt: they hold nothing private, and a load balancer calls them directly.
/// </summary>
internal static class EntryGuards
{
    public static void UseEntryGuards(this WebApplication app)
    {
        if (app.Services.GetRequiredService<DemoMode>().On)
            return;
        var signIn = app.Services.GetRequiredService<ClosedSignIn>();
        app.Use(
            async (http, next) =>
            {
                if (http.Request.Path.StartsWithSegments("/health", StringComparison.Ordinal))
                    await next(http);
                else if (!http.Request.IsHttps && !IsLocalRequest(http))
                    await RefuseAsync(http, StatusCodes.Status403Forbidden, HttpsRequiredMessage(app.Configuration));
                else if (await signIn.IsClosedAsync())
                    await RefuseAsync(http, StatusCodes.Status503ServiceUnavailable, RestoredMessage);
                else
                    await next(http);
            }
        );
    }

    private static Text RestoredMessage =>
        new(
            $"Dữ liệu vừa được khôi phục nên tạm thời chưa đăng nhập được. Đề nghị báo người quản trị máy chủ.\n{RestoreWords.HowToOpenSignIn.Vi}",
            $"The data has just been restored, so nobody can sign in yet. Tell the server operator.\n{RestoreWords.HowToOpenSignIn.En}"
        );

    /// <summary>
    /// A proxy on this machine might not forward the client's address. So the Host and Origin headers are checked too:
    /// they show whether the browser is on another machine.
    /// </summary>
    private static bool IsLocalRequest(HttpContext http)
    {
        var isLocalClient = http.Connection.RemoteIpAddress is not { } client || IPAddress.IsLoopback(client);
        return isLocalClient && !IsRemote($"http://{http.Request.Host}") && !IsRemote(http.Request.Headers.Origin);

        static bool IsRemote(string? address) =>
            Uri.TryCreate(address, UriKind.Absolute, out var site) && !PublicAddress.IsProtected(site);
    }

    /// <summary>
    /// We show a message instead of redirecting. Behind a proxy that does not forward the scheme, a redirect would loop
    /// forever, with no explanation.
    /// </summary>
    private static Text HttpsRequiredMessage(IConfiguration configuration)
    {
        const string Vi = "Hệ thống chỉ nhận kết nối được mã hóa (HTTPS).";
        const string En = "This system accepts only encrypted connections (HTTPS).";
        if (PublicAddress.Read(configuration) is not { IsLoopback: false } address)
            return new(
                $"{Vi} Đề nghị báo người quản trị máy chủ.\n{PublicAddress.HowToSet.Vi}",
                $"{En} Tell the server operator.\n{PublicAddress.HowToSet.En}"
            );
        return new(
            $"{Vi} Đề nghị mở {address}\nNếu đã mở đúng địa chỉ đó: proxy phải gửi X-Forwarded-Proto, và có trong Proxy:Addresses nếu ở máy khác.",
            $"{En} Open {address}\nIf you did: the proxy must send X-Forwarded-Proto, and be in Proxy:Addresses if it is on another machine."
        );
    }

    private static Task RefuseAsync(HttpContext http, int status, Text message) =>
        TypedResults
            .Text($"{message.Vi}\n\n{message.En}\n", "text/plain; charset=utf-8", statusCode: status)
            .ExecuteAsync(http);
}
