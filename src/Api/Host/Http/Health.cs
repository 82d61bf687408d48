using Procedures.Api.Host.Operation;

namespace Procedures.Api.Host.Http;

/// <summary>
/// The health checks. "live" means that the process responds. "ready" means that it can serve requests. While it is not
/// ready, a proxy sends requests elsewhere.
/// </summary>
internal static class Health
{
    public static void MapHealth(this IEndpointRouteBuilder routes)
    {
        routes
            .MapGet("/health/live", () => TypedResults.Text(Readiness.Ready))
            .AllowAnonymous()
            .ExcludeFromDescription();
        routes
            .MapGet("/health/ready", async (HttpContext http) =>
            {
                var answer = await http.RequestServices.GetRequiredService<Readiness>().StatusAsync();
                return TypedResults.Text(
                    answer,
                    statusCode: Readiness.CanServe(answer)
                        ? StatusCodes.Status200OK
                        : StatusCodes.Status503ServiceUnavailable
                );
            })
            .AllowAnonymous()
            .ExcludeFromDescription();
    }
}
