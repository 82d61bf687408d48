using Swashbuckle.AspNetCore.SwaggerUI;

namespace Procedures.Api.Host.Http.OpenApi;

/// <summary>
/// Serves Swagger UI over the OpenAPI document. It runs under the same Content-Security-Policy as every other page.
/// The package supplies the script and the stylesheet, and the page is ours.
/// </summary>
internal static class ReferencePage
{
    private const string Address = "/api-reference";
    private const string PackageFolder = "api-reference/swagger-ui";

    public static void MapReferencePage(this IEndpointRouteBuilder routes)
    {
        var packageFiles = new Lazy<RequestDelegate>(() => PackageFiles(routes));
        routes.MapGet(Address, SendPageAsync).AllowAnonymous().ExcludeFromDescription();
        foreach (var file in (string[])["swagger-ui-bundle.js", "swagger-ui.css"])
        {
            RequestDelegate send = http => packageFiles.Value(http);
            routes.MapGet($"{PackageFolder}/{file}", send).AllowAnonymous().ExcludeFromDescription();
        }
    }

    private static Task SendPageAsync(HttpContext http)
    {
        http.Response.ContentType = "text/html; charset=utf-8";
        return http.Response.WriteAsync(ApiDocument.ReadResource("reference-page.html"), http.RequestAborted);
    }

    private static RequestDelegate PackageFiles(IEndpointRouteBuilder routes) =>
        routes.CreateApplicationBuilder().UseSwaggerUI(new SwaggerUIOptions { RoutePrefix = PackageFolder }).Build();
}
