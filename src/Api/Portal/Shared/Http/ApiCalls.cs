namespace Procedures.Api.Portal.Shared.Http;

/// <summary>Tells calls of programs from requests for pages.</summary>
public static class ApiCalls
{
    public static bool IsApi(this HttpContext http) => IsApi(http.Request.Path);

    /// <summary>A call of a program, not the opening of a page: the API, the hubs beside it, the numbers for who watches the host.</summary>
    public static bool IsCall(this HttpContext http) =>
        http.IsApi()
        || http.Request.Path.StartsWithSegments("/elsa", StringComparison.Ordinal)
        || http.Request.Path.StartsWithSegments("/metrics", StringComparison.Ordinal);

    public static bool IsApi(PathString path) =>
        path.StartsWithSegments("/api", StringComparison.Ordinal)
        || path.StartsWithSegments("/elsa/api", StringComparison.Ordinal);
}
