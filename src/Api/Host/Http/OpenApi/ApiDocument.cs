using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Procedures.Api.Host.Http.OpenApi;

/// <summary>The OpenAPI document as JSON. Making it takes seconds and anybody may ask for it, so a host makes it once.</summary>
internal sealed class ApiDocument([FromKeyedServices(ApiDocument.Name)] IOpenApiDocumentProvider provider)
{
    public const string Name = "v1";
    public const string Address = $"/openapi/{Name}.json";

    private readonly Lazy<Task<string>> json = new(() => WriteAsync(provider));

    public static async Task SendAsync(HttpContext http)
    {
        var document = await http.RequestServices.GetRequiredService<ApiDocument>().json.Value;
        http.Response.ContentType = "application/json; charset=utf-8";
        await http.Response.WriteAsync(document, http.RequestAborted);
    }

    /// <summary>Reads a text file of this folder, which is an embedded resource.</summary>
    public static string ReadResource(string name)
    {
        using var reader = new StreamReader(typeof(ApiDocument).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    private static async Task<string> WriteAsync(IOpenApiDocumentProvider provider)
    {
        var document = await provider.GetOpenApiDocumentAsync();
        return await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1);
    }
}
