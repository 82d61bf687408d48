namespace Procedures.Api.Portal.Shared.Http;

/// <summary>Distinguishes calls of programs from requests for pages.</summary>
public static class ApiCalls
{
    public static bool IsApi(this HttpContext http) => IsApi(http.Request.Path);

    /// <summary>Checks whether a program is calling: the API, the hubs beside it, or the metrics.</summary>
    public static bool IsProgramCall(this HttpContext http) =>
        http.IsApi()
        || http.Request.Path.StartsWithSegments("/elsa", StringComparison.Ordinal)
        || http.Request.Path.StartsWithSegments("/metrics", StringComparison.Ordinal);

    public static bool IsApi(PathString path) =>
        path.StartsWithSegments("/api", StringComparison.Ordinal)
        || path.StartsWithSegments("/elsa/api", StringComparison.Ordinal);
}
