using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.FileProviders;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Procedures.Api.Host.Http;

namespace Procedures.Api.Host.Demo;

/// <summary>
/// Answers on the demo's port with a page of progress, while the demo is being created. It is a server of its own,
/// because the host's jobs must not start before the data is there. Its status is 503, so scripts keep waiting.
/// </summary>
internal sealed class StartingPage : IHttpApplication<HttpContext>, IAsyncDisposable
{
    private static readonly Dictionary<string, string> ContentTypes = new()
    {
        ["/site.css"] = "text/css",
        ["/starting.js"] = "text/javascript",
        ["/portal-app/inter-latin.woff2"] = "font/woff2",
        ["/portal-app/inter-vietnamese.woff2"] = "font/woff2",
    };

    private readonly DemoProgress progress;
    private readonly IFileProvider files;
    private readonly KestrelServer server = new(
        Options.Create(new KestrelServerOptions { AddServerHeader = false }),
        new SocketTransportFactory(Options.Create(new SocketTransportOptions()), NullLoggerFactory.Instance),
        NullLoggerFactory.Instance
    );

    private StartingPage(DemoProgress progress, IFileProvider files)
    {
        this.progress = progress;
        this.files = files;
    }

    /// <summary>Listens until it is disposed of.</summary>
    /// <returns>null if the demo has no fixed address without TLS</returns>
    public static async Task<StartingPage?> ShowAsync(WebApplication app)
    {
        var addresses = app.Configuration["urls"]!.Split(';', StringSplitOptions.RemoveEmptyEntries);
        var address = addresses.FirstOrDefault(url => BindingAddress.Parse(url) is { Scheme: "http", Port: > 0 });
        if (address is null)
            return null;
        var page = new StartingPage(
            app.Services.GetRequiredService<DemoProgress>(),
            app.Environment.WebRootFileProvider
        );
        page.server.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.Add(address);
        await page.server.StartAsync(page, CancellationToken.None);
        Console.WriteLine($"Đang chuẩn bị / Preparing {address} …");
        return page;
    }

    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    public void DisposeContext(HttpContext context, Exception? exception) { }

    public async Task ProcessRequestAsync(HttpContext context)
    {
        var response = context.Response;
        var path = context.Request.Path.ToString();
        SecurityHeaders.AddTo(response.Headers);
        response.Headers.CacheControl = "no-store";
        if (ContentTypes.TryGetValue(path, out var type) && files.GetFileInfo(path) is { Exists: true } file)
        {
            response.ContentType = type;
            await response.SendFileAsync(file);
            return;
        }
        response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        response.Headers.RetryAfter = "2";
        response.ContentType = "text/html; charset=utf-8";
        await response.WriteAsync(Html(progress.Percent));
    }

    public async ValueTask DisposeAsync()
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(1));
        await server.StopAsync(timeout.Token);
        server.Dispose();
    }

    private static string Html(int percent) =>
        $"""
            <!DOCTYPE html>
            <html lang="vi">
              <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <noscript><meta http-equiv="refresh" content="5"></noscript>
                <title>Đang chuẩn bị / Preparing</title>
                <link rel="stylesheet" href="/site.css">
                <script type="module" src="/starting.js"></script>
              </head>
              <body>
                <main class="bare">
                  <h1 id="title">Đang chuẩn bị bản dùng thử</h1>
                  <p>Chương trình đang tạo một tỉnh mẫu cùng hồ sơ của những tháng trước. Trang này sẽ tự mở khi xong.</p>
                  <p lang="en">The demo is creating a fictional province and its past cases. It will open here when ready.</p>
                  <p id="progress"><progress max="100" value="{percent}" aria-labelledby="title"></progress> {percent} %</p>
                </main>
              </body>
            </html>
            """;
}
