using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Operation.Health;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>Checks that last night's backup was made, verified and copied to another place.</summary>
internal sealed class BackupChecks(HealthStore store, DemoMode demo) : IHealthChecks
{
    private const string Backup = "backup";
    private const string Verification = "verification";
    private const string Copy = "backup-copy";

    /// <summary>One night may run late, but none may be missing.</summary>
    private static readonly TimeSpan MaxBackupAge = TimeSpan.FromHours(30);

    public async Task<HealthFinding[]> RunAsync() =>
        [
            CheckBackup(await store.TimeSinceAsync(HealthStore.Backup)),
            CheckVerification(await store.TimeSinceAsync(HealthStore.Verification)),
            .. demo.On ? [] : new[] { CheckCopy(await store.TimeSinceAsync(HealthStore.Copy)) },
        ];

    private static HealthFinding CheckBackup(TimeSpan? age)
    {
        if (age <= MaxBackupAge)
            return HealthFinding.Fine(
                Backup,
                "Đã sao lưu trong một ngày qua",
                "A backup was made in the last 24 hours"
            );
        Text state = age is { Days: var days }
            ? new($"Bản sao lưu gần nhất đã {days} ngày", $"The last backup is {Plural.Format(days, "day")} old")
            : new("Chưa sao lưu lần nào", "No backup has been made yet");
        return new(Backup, Urgency.Now, state)
        {
            Remedy = new(
                "Máy hỏng là mất dữ liệu. Trên máy chủ, chạy “procedures nightly-backup”, rồi xem “journalctl -u procedures-backup”.",
                "If the server fails, data will be lost. On the server, run “procedures nightly-backup”, then "
                    + "check “journalctl -u procedures-backup”."
            ),
        };
    }

    private static HealthFinding CheckVerification(TimeSpan? age)
    {
        if (age <= MaxBackupAge)
            return HealthFinding.Fine(
                Verification,
                "Bản sao lưu đã được mở thử trong một ngày qua",
                "A backup was verified in the last 24 hours"
            );
        Text state = age is { Days: var days }
            ? new(
                $"Đã {days} ngày chưa mở thử bản sao lưu",
                $"No backup has been verified for {Plural.Format(days, "day")}"
            )
            : new("Chưa mở thử bản sao lưu nào", "No backup has been verified yet");
        return new(Verification, Urgency.Now, state)
        {
            Remedy = new(
                "Trên máy chủ, chạy “procedures nightly-backup” và đọc kết quả kiểm tra.",
                "On the server, run “procedures nightly-backup”, and read what the verification reports."
            ),
        };
    }

    private static HealthFinding CheckCopy(TimeSpan? age)
    {
        if (age <= MaxBackupAge)
            return HealthFinding.Fine(
                Copy,
                "Bản sao lưu mới nhất đã có ở nơi khác",
                "A recent backup is kept elsewhere"
            );
        var state = new Text(
            "Chưa có bản sao lưu mới ở ngoài ổ đĩa này",
            "No recent backup is kept away from this disk"
        );
        return new(Copy, Urgency.Now, state)
        {
            Remedy = new(
                "Hỏng ổ đĩa là mất cả dữ liệu lẫn bản sao lưu. Ghi vào Backup:CopyTo một thư mục ở máy khác, rồi chạy “procedures nightly-backup”.",
                "If the disk fails, the backups are lost with the data. Set Backup:CopyTo to a folder on another machine, "
                    + "then run “procedures nightly-backup”."
            ),
        };
    }
}
