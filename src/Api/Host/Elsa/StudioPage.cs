using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;

namespace Procedures.Api.Host.Elsa;

/// <summary>
/// Serves the unmodified Elsa Studio to administrators: its lists, its editor and its viewer of running cases. Our script studio.js adds
/// our page's token and the last seen revision to Studio's calls. It asks the user to sign in when the session has ended.
/// </summary>
internal static class StudioPage
{
    private const string Definitions = "/studio/workflows/definitions",
        Instances = "/studio/workflows/instances";

    /// <summary>
    /// Studio needs WebAssembly, its own styles and two inline scripts.
    /// The scripts are allowed by their hashes, which belong to version 3.8.2.
    /// </summary>
    private const string ContentSecurityPolicy =
        "default-src 'self'; script-src 'self' 'wasm-unsafe-eval' 'sha256-snlP1jz0gjwc5cTz9ErZcliXuCK63+Mmf68RRCeptgc=' 'sha256-vu6sQrKXQHR4Yn3FMMihA/9TxxfIXnCxKwvLrTPJ5ts='; "
        + "style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self' data:; worker-src 'self' blob:; connect-src 'self'; object-src 'none'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'";

    public static void MapStudio(this IEndpointRouteBuilder routes)
    {
        var package = StudioPackage.Find(routes.ServiceProvider.GetRequiredService<IWebHostEnvironment>());
        var studio = routes.MapGroup("/studio").RequireAuthorization(Policies.Administrator).ExcludeFromDescription();
        studio.MapGet("", () => TypedResults.LocalRedirect(Definitions));
        studio.MapGet("workflows/definitions", (HttpContext http) =>
            Page(http, "<elsa-workflow-definition-list></elsa-workflow-definition-list>")
        );
        studio.MapGet("workflows/instances", (HttpContext http) =>
            Page(http, "<elsa-workflow-instance-list></elsa-workflow-instance-list>")
        );
        studio.MapGet(
            "workflows/definitions/{id}/edit",
            async (string id, DefinitionCommands commands, HttpContext http) =>
                await commands.FindAsync(id, VersionOptions.Latest) is null
                    ? TypedResults.NotFound()
                    : Page(
                        http,
                        $"""<elsa-workflow-definition-editor definition-id="{Encoded(id)}"></elsa-workflow-definition-editor>"""
                    )
        );
        studio.MapGet("workflows/instances/{id}/view", async (string id, InstanceFinder finder, Caller caller) =>
            await finder.FindAsync(id, caller.Viewer.ForReads()) is null
                ? TypedResults.NotFound()
                : Page(
                    caller.Http,
                    $"""<elsa-workflow-instance-viewer instance-id="{Encoded(id)}"></elsa-workflow-instance-viewer>"""
                )
        );
        studio
            .MapGet("{**path:file}", (string path, HttpContext http) =>
                package?.Send(path, http) ?? TypedResults.NotFound()
            )
            .AllowAnonymous();

        IResult Page(HttpContext http, string element) =>
            package is null ? NotInstalledPage(http) : Render(http, element);
    }

    private static string Encoded(string text) => HtmlEncoder.Default.Encode(text);

    /// <summary>
    /// Tells English users of the editor which of Studio's fields hold a step's Vietnamese and English names.
    /// </summary>
    private static string NamesHint(HttpContext http) =>
        http.Language() == Language.English
        && http.Request.Path.StartsWithSegments(Definitions, StringComparison.Ordinal, out var rest)
        && rest.HasValue
            ? "<small>A step's <b>Name</b> is its Vietnamese name, and <b>Display text</b> its English name.</small>"
            : "";

    private static string LanguageSwitch(HttpContext http)
    {
        var (code, name) = http.Language() == Language.English ? ("vi", "Tiếng Việt") : ("en", "English");
        return $"""
            <form method="post" action="/language">
              <input type="hidden" name="back" value="{Encoded(http.Request.Path)}" />
              <button name="language" value="{code}" lang="{code}">{name}</button>
            </form>
            """;
    }

    private static ContentHttpResult Render(HttpContext http, string element)
    {
        var language = http.Language();
        string T(string vi, string en) => language == Language.English ? en : vi;
        http.Response.Headers.ContentSecurityPolicy = ContentSecurityPolicy;
        http.Response.Headers.CacheControl = "no-store";
        var token = http.RequestServices.GetRequiredService<IAntiforgery>().GetAndStoreTokens(http).RequestToken!;
        string Link(string to, string label) =>
            $"""<a href="{to}"{(http.Request.Path == to ? " aria-current=\"page\"" : "")}>{label}</a>""";
        return TypedResults.Content(
            $"""
            <!doctype html>
            <html lang="{language.Code()}">
            <head>
              <meta charset="utf-8" /><meta name="viewport" content="width=device-width, initial-scale=1" />
              <title>Elsa Studio</title>
              <base href="/studio/" />
              <meta name="csrf" content="{Encoded(token)}" />
              <link rel="icon" href="/emblem.svg" type="image/svg+xml" />
              <link rel="stylesheet" href="_content/MudBlazor/MudBlazor.min.css" />
              <link rel="stylesheet" href="_content/CodeBeam.MudBlazor.Extensions/MudExtensions.min.css" />
              <link rel="stylesheet" href="_content/Radzen.Blazor/css/material-base.css" />
              <link rel="stylesheet" href="_content/Elsa.Studio.Shell/css/shell.css" />
              <link rel="stylesheet" href="Elsa.Studio.Host.CustomElements.styles.css" />
              <link rel="stylesheet" href="/studio.css" />
              <script src="/studio.js"></script>
              <script type="module" src="/studio-view.js"></script>
              <script type="module" src="/studio-fit.js"></script>
            </head>
            <body>
              <nav class="ways" aria-label="{T("Chính", "Main")}">{Link(
                "/designer",
                T("← Trang Quy trình", "← Procedures")
            )}<strong>Elsa Studio</strong>{Link(Definitions, T("Quy trình", "Definitions"))}{Link(
                Instances,
                T("Hồ sơ", "Cases")
            )}{NamesHint(http)}{LanguageSwitch(http)}</nav>
              <elsa-backend-provider></elsa-backend-provider>
              <main>{element}</main>
              <div id="blazor-error-ui" role="alert">{T(
                "Elsa Studio gặp lỗi; việc vừa làm có thể chưa được lưu.",
                "Elsa Studio ran into an error. Your last change may not have been saved."
            )} <a href="" class="reload">{T("Tải lại trang", "Reload")}</a> <a class="dismiss" href="">{T(
                "Đóng",
                "Close"
            )}</a></div>
              <dialog id="signed-out" aria-labelledby="signed-out-words">
                <p id="signed-out-words">{T(
                "Phiên đăng nhập đã hết. Phần đang sửa vẫn còn trên trang này và sẽ được gửi sau khi đăng nhập lại.",
                "Your session has expired. Your changes are still on this page and will be sent after you sign in."
            )}</p>
                <p><a href="/sign-in?to=/designer" target="_blank">{T(
                "Đăng nhập ở trang mới",
                "Sign in (new tab)"
            )}</a> <button type="button">{T("Đã đăng nhập, tiếp tục", "Continue")}</button></p>
              </dialog>
              <script src="_content/BlazorMonaco/jsInterop.js"></script>
              <script src="_content/BlazorMonaco/lib/monaco-editor/min/vs/loader.js"></script>
              <script src="_content/BlazorMonaco/lib/monaco-editor/min/vs/editor/editor.main.js"></script>
              <script src="_content/MudBlazor/MudBlazor.min.js"></script>
              <script src="_content/CodeBeam.MudBlazor.Extensions/MudExtensions.min.js"></script>
              <script src="_content/Radzen.Blazor/Radzen.Blazor.js"></script>
              <script src="_framework/blazor.webassembly.js"></script>
            </body>
            </html>
            """,
            "text/html; charset=utf-8"
        );
    }

    private static ContentHttpResult NotInstalledPage(HttpContext http)
    {
        var language = http.Language();
        string T(string vi, string en) => language == Language.English ? en : vi;
        return TypedResults.Content(
            $"""
            <!doctype html>
            <html lang="{language.Code()}">
            <head><meta charset="utf-8" /><meta name="viewport" content="width=device-width, initial-scale=1" /><title>Elsa Studio</title><link rel="stylesheet" href="/site.css" /></head>
            <body><main><h1>Elsa Studio</h1>
              <p>{T(
                "Elsa Studio chưa được cài cùng chương trình (npm ci trong src/Designer/studio, rồi khởi động lại). Trang Quy trình vẫn dùng được.",
                "Elsa Studio is not installed (run npm ci in src/Designer/studio, then restart). The Procedures page works without it."
            )}</p>
              <p><a class="button main" href="/designer">{T(
                "Về trang Quy trình",
                "Back to Procedures"
            )}</a></p></main></body>
            </html>
            """,
            "text/html; charset=utf-8",
            statusCode: StatusCodes.Status404NotFound
        );
    }
}
