using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Health;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>Checks that the disk has free space, the timers run, and every setting is understood.</summary>
public sealed class ServerChecks(IDatabase database, HealthStore store, CaseClock clock, IConfiguration configuration)
    : IHealthChecks
{
    private const string Disk = "disk";
    private const string Timers = "timers";
    private const string Settings = "settings";
    private const int DefaultLeastFreeMegabytes = 100;

    /// <summary>The check warns early: when the free space falls below this multiple of the minimum.</summary>
    private const int WarningFactor = 20;

    private static readonly TimeSpan MaxWatchAge = 3 * HealthWatch.Interval;

    /// <summary>With less free space, a host on SQLite reports that it is not ready.</summary>
    public static long LeastFreeMegabytes(IConfiguration configuration) =>
        configuration.GetValue<long>("Health:LeastFreeMegabytes", DefaultLeastFreeMegabytes);

    public async Task<HealthFinding[]> RunAsync() => [CheckDisk(), await CheckTimersAsync(), CheckSettings()];

    private HealthFinding CheckDisk()
    {
        if (database.FreeBytes >> 20 is not { } freeMegabytes)
            return HealthFinding.Fine(
                Disk,
                "Ổ đĩa của PostgreSQL không xem được từ đây",
                "PostgreSQL's disk space cannot be checked from here"
            );
        var minMegabytes = LeastFreeMegabytes(configuration);
        if (freeMegabytes >= WarningFactor * minMegabytes)
            return HealthFinding.Fine(Disk, "Ổ đĩa còn đủ chỗ", "There is enough disk space");
        var state = new Text($"Ổ đĩa chỉ còn {freeMegabytes} MB", $"The disk has only {freeMegabytes} MB left");
        return new(Disk, freeMegabytes < minMegabytes ? Urgency.Now : Urgency.ThisWeek, state)
        {
            Remedy = new(
                "Chuyển các bản sao lưu cũ sang máy khác, hoặc tăng dung lượng ổ đĩa.",
                "Move old backups to another machine, or add disk space."
            ),
        };
    }

    private async Task<HealthFinding> CheckTimersAsync()
    {
        // no timer runs in a demo, whose visitor moves the clock
        if (clock.IsMovable || await store.TimeSinceAsync(HealthStore.Watch) <= MaxWatchAge)
            return HealthFinding.Fine(Timers, "Nhắc hạn đang chạy", "The scheduler is running");
        return new(Timers, Urgency.Now, new("Nhắc hạn và gửi thư đang dừng", "Reminders and emails have stopped"))
        {
            Remedy = new(
                "Trên máy chủ, đọc “journalctl -u procedures”, rồi chạy “systemctl restart procedures”.",
                "On the server, check “journalctl -u procedures”, then run “systemctl restart procedures”."
            ),
        };
    }

    private HealthFinding CheckSettings()
    {
        if (KnownSettings.FindUnknown(configuration) is not [_, ..] unknown)
            return HealthFinding.Fine(Settings, "Cấu hình không có mục lạ", "All settings are recognised");
        var keys = string.Join(", ", unknown.Select(setting => setting.Key));
        var suggestions = string.Join("; ", unknown.Select(setting => $"{setting.Key} → {setting.Nearest}"));
        return new(
            Settings,
            Urgency.Now,
            new($"Cấu hình có mục không có tác dụng: {keys}", $"These settings have no effect: {keys}")
        )
        {
            Remedy = new(
                $"Sửa tên hoặc xóa đi, rồi khởi động lại. Tên gần nhất: {suggestions}.",
                $"Correct or remove them, then restart. Closest matches: {suggestions}."
            ),
        };
    }
}
