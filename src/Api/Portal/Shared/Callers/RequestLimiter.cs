using System.Security.Claims;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.SignalR;
using Procedures.Running;

namespace Procedures.Api.Portal.Shared.Callers;

/// <summary>
/// Limits one person's concurrent requests, so that the others can keep working. Further requests of that person wait. An anonymous caller
/// is identified by IP address.
/// </summary>
/// <remarks>The framework's rate limiting middleware never stops its timer, so a stopped host would stay in memory. For
/// this reason it is not used.</remarks>
public sealed class RequestLimiter : IMiddleware, IDisposable
{
    public const int MaxConcurrent = 8;
    private const int MaxQueued = 1000;

    public static readonly Refusal TooManyRequests = new(
        "too-many-requests",
        $"Có hơn {MaxQueued} yêu cầu của đồng chí đang chờ. Đề nghị đợi một lát rồi thử lại.",
        $"You have more than {MaxQueued} pending requests. Wait a moment and try again."
    );

    private static readonly ConcurrencyLimiterOptions LimitPerPerson = new()
    {
        PermitLimit = MaxConcurrent,
        QueueLimit = MaxQueued,
    };

    private readonly PartitionedRateLimiter<string> limiter = PartitionedRateLimiter.Create<string, string>(person =>
        RateLimitPartition.GetConcurrencyLimiter(person, _ => LimitPerPerson)
    );

    public async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        if (IsExempt(context))
        {
            await next(context);
            return;
        }
        var person = context.User.FindFirstValue(AccountClaims.Account)
            ?? "from " + ClientNetwork.GetKey(context.Connection.RemoteIpAddress);
        using var lease = await limiter.AcquireAsync(person, cancellationToken: context.RequestAborted);
        if (lease.IsAcquired)
            await next(context);
        else
            context.Response.StatusCode = StatusCodes.Status429TooManyRequests;
    }

    public void Dispose() => limiter.Dispose();

    /// <summary>
    /// Checks for requests that are not limited: hub connections, which stay open and cost nothing; health checks, which must not wait
    /// behind others; and status pages, such as the one for a refused request.
    /// </summary>
    public static bool IsExempt(HttpContext http) =>
        http.Features.Get<IStatusCodeReExecuteFeature>() is not null
        || http.GetEndpoint()?.Metadata.GetMetadata<HubMetadata>() is not null
        || http.Request.Path.StartsWithSegments("/health", StringComparison.Ordinal);
}
