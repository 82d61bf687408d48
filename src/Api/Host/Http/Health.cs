using Procedures.Api.Host.Operation;

namespace Procedures.Api.Host.Http;

/// <summary>live: the process answers. ready: it can work; a proxy sends people elsewhere while it cannot.</summary>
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
