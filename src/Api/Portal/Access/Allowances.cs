using System.Security.Claims;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.SignalR;
using Procedures.Running;

namespace Procedures.Api.Portal.Access;

/// <summary>
/// What one person may take of the machine, so that the others go on working: so many requests are answered at the same time, his further ones wait for these.
/// Whoever is not signed in is known by his address.
/// </summary>
public static class Allowances
{
    public const int MostAtOnce = 8;
    private const int MostWaiting = 1000;

    public static readonly Refusal TooManyRequests = new(
        "too-many-requests",
        $"Có hơn {MostWaiting} yêu cầu của đồng chí đang chờ. Đề nghị đợi một lát rồi thử lại.",
        $"More than {MostWaiting} requests of yours are waiting. Wait a moment and try again."
    );

    public static IServiceCollection AddAllowances(this IServiceCollection services) =>
        services.AddRateLimiter(options =>
        {
            options.RejectionStatusCode = StatusCodes.Status429TooManyRequests;
            options.GlobalLimiter = PartitionedRateLimiter.Create<HttpContext, string>(http =>
                IsUncounted(http)
                    ? RateLimitPartition.GetNoLimiter("")
                    : RateLimitPartition.GetConcurrencyLimiter(
                        http.User.FindFirstValue(AccountClaims.Account)
                            ?? "from " + KnownBrowsers.NetworkOf(http.Connection.RemoteIpAddress),
                        _ => new ConcurrencyLimiterOptions { PermitLimit = MostAtOnce, QueueLimit = MostWaiting }
                    )
            );
        });

    /// <summary>A hub's connection stays open and costs nothing; whoever watches the host must not wait behind others; the page that says no is one.</summary>
    public static bool IsUncounted(HttpContext http) =>
        http.Features.Get<IStatusCodeReExecuteFeature>() is not null
        || http.GetEndpoint()?.Metadata.GetMetadata<HubMetadata>() is not null
        || http.Request.Path.StartsWithSegments("/health", StringComparison.Ordinal);
}
