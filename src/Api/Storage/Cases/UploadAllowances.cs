using System.Threading.RateLimiting;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>How much one person may send in files: the scans of a day at once, then as much as somebody at a scanner goes on with.</summary>
public sealed class UploadAllowances : IDisposable
{
    public const int Megabytes = 500,
        MegabytesAMinute = 10;

    public static readonly Refusal Spent = new(
        "too-many-files",
        $"Đồng chí đã gửi nhiều tệp liền nhau: mỗi người gửi được {Megabytes} MB, sau đó thêm {MegabytesAMinute} MB mỗi phút. Đề nghị đợi ít phút rồi gửi tiếp.",
        $"You have sent many files in a row: everybody may send {Megabytes} MB, and then {MegabytesAMinute} MB more each minute. Wait a few minutes and go on."
    );

    private readonly PartitionedRateLimiter<PersonId> people = PartitionedRateLimiter.Create<PersonId, PersonId>(
        person => RateLimitPartition.GetTokenBucketLimiter(person, _ => new TokenBucketRateLimiterOptions
            {
                TokenLimit = Megabytes * 1024,
                TokensPerPeriod = MegabytesAMinute * 1024,
                ReplenishmentPeriod = TimeSpan.FromMinutes(1),
            })
    );

    /// <summary>Counts what has come; false: it is more than he may.</summary>
    public bool TryTake(PersonId person, int octets)
    {
        using var lease = people.AttemptAcquire(person, (octets + 1023) / 1024);
        return lease.IsAcquired;
    }

    public void Dispose() => people.Dispose();
}
