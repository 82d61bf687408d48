using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Http;

/// <summary>
/// A repeated request writes nothing. Its response comes from the rows that the first request wrote, so those rows must
/// be durable before it is sent.
/// </summary>
internal static class DurableResponses
{
    /// <summary>Holds back the response to a write until the rows that it relies on are durable.</summary>
    public static TBuilder Confirmed<TBuilder>(this TBuilder routes)
        where TBuilder : IEndpointConventionBuilder => routes.AddEndpointFilter(WaitUntilDurableAsync);

    private static async ValueTask<object?> WaitUntilDurableAsync(
        EndpointFilterInvocationContext call,
        EndpointFilterDelegate next
    )
    {
        var http = call.HttpContext;
        if (HttpMethods.IsGet(http.Request.Method))
            return await next(call);
        var database = http.RequestServices.GetRequiredService<IDatabase>();
        return await database.RunConfirmedAsync(() => next(call).AsTask());
    }
}
