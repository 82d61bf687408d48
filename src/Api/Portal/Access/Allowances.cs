using System.Security.Claims;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.SignalR;
using Procedures.Api.Host.Access;
using Procedures.Running;

namespace Procedures.Api.Portal.Access;

/// <summary>
/// What one person may take of the machine, so that the others go on working: so many requests are answered at the same time, his further ones wait for these.
/// Whoever is not signed in is known by his address.
/// </summary>
internal static class Allowances
{
    public const int MostAtOnce = 8;
    private const int MostWaiting = 1000;

    public static readonly Refusal TooManyRequests = new("too-many-requests",
        $"Có hơn {MostWaiting} yêu cầu của đồng chí đang chờ. Đề nghị đợi một lát rồi thử lại.", $"More than {MostWaiting} requests of yours are waiting. Wait a moment and try again.");

    public static IServiceCollection AddAllowances(this IServiceCollection services) => services.AddRateLimiter(options =>
    {
        options.RejectionStatusCode = StatusCodes.Status429TooManyRequests;
        options.GlobalLimiter = PartitionedRateLimiter.Create<HttpContext, string>(http => IsUncounted(http)
            ? RateLimitPartition.GetNoLimiter("")
            : RateLimitPartition.GetConcurrencyLimiter(http.User.FindFirstValue(AccountClaims.Account) ?? "from " + KnownBrowsers.NetworkOf(http.Connection.RemoteIpAddress),
                _ => new ConcurrencyLimiterOptions { PermitLimit = MostAtOnce, QueueLimit = MostWaiting }));
    });

    /// <summary>A hub's connection stays open and costs nothing; whoever watches the host must not wait behind others; the page that says no is one.</summary>
    private static bool IsUncounted(HttpContext http) =>
        http.Features.Get<IStatusCodeReExecuteFeature>() is not null || http.GetEndpoint()?.Metadata.GetMetadata<HubMetadata>() is not null || http.Request.Path.StartsWithSegments("/health", StringComparison.Ordinal);
}

/// <summary>How much one person may send in files: the scans of a day at once, then as much as somebody at a scanner goes on with.</summary>
internal sealed class UploadAllowances : IDisposable
{
    public const int Megabytes = 500, MegabytesAMinute = 10;

    public static readonly Refusal Spent = new("too-many-files",
        $"Đồng chí đã gửi nhiều tệp liền nhau: mỗi người gửi được {Megabytes} MB, sau đó thêm {MegabytesAMinute} MB mỗi phút. Đề nghị đợi ít phút rồi gửi tiếp.",
        $"You have sent many files in a row: everybody may send {Megabytes} MB, and then {MegabytesAMinute} MB more each minute. Wait a few minutes and go on.");

    private readonly PartitionedRateLimiter<PersonId> people = PartitionedRateLimiter.Create<PersonId, PersonId>(person => RateLimitPartition.GetTokenBucketLimiter(person, _ => new TokenBucketRateLimiterOptions
    {
        TokenLimit = Megabytes * 1024, TokensPerPeriod = MegabytesAMinute * 1024, ReplenishmentPeriod = TimeSpan.FromMinutes(1),
    }));

    /// <summary>Counts what has come; false: it is more than he may.</summary>
    public bool TryTake(PersonId person, int octets)
    {
        using var lease = people.AttemptAcquire(person, (octets + 1023) / 1024);
        return lease.IsAcquired;
    }

    public void Dispose() => people.Dispose();
}
