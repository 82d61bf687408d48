using System.Threading.RateLimiting;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>
/// Limits one person's uploads. They can send a day's scans at once, and after that as fast as somebody works at a
/// scanner.
/// </summary>
[Singleton]
public sealed class UploadAllowances : IDisposable
{
    public const int Megabytes = 500,
        MegabytesPerMinute = 10;

    public static readonly Refusal LimitReached = new(
        "too-many-files",
        $"Đồng chí đã gửi nhiều tệp liền nhau: mỗi người gửi được {Megabytes} MB, sau đó thêm {MegabytesPerMinute} MB mỗi phút. Đề nghị đợi ít phút rồi gửi tiếp.",
        $"You have reached the upload limit of {Megabytes} MB, plus {MegabytesPerMinute} MB per minute. Wait a few minutes and try again."
    );

    private readonly PartitionedRateLimiter<PersonId> limiter = PartitionedRateLimiter.Create<PersonId, PersonId>(
        person => RateLimitPartition.GetTokenBucketLimiter(person, _ => new TokenBucketRateLimiterOptions
            {
                TokenLimit = Megabytes * 1024,
                TokensPerPeriod = MegabytesPerMinute * 1024,
                ReplenishmentPeriod = TimeSpan.FromMinutes(1),
            })
    );

    /// <summary>Counts received bytes. Returns false if they exceed the person's allowance.</summary>
    public bool TryTake(PersonId person, int bytes)
    {
        using var lease = limiter.AttemptAcquire(person, (bytes + 1023) / 1024);
        return lease.IsAcquired;
    }

    public void Dispose() => limiter.Dispose();
}
