using Procedures.Api.Storage.Operation.SetAside;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>Checks that no background work is failing. It names and counts no items, because they may be restricted.</summary>
[Singleton]
public sealed class SetAsideChecks(SetbackStore setbacks) : IHealthChecks
{
    public const string Id = "background";

    public async Task<HealthFinding[]> RunAsync()
    {
        if (await setbacks.FailingAsync() is not [_, ..] failing)
            return [HealthFinding.Fine(Id, "Không có việc chạy nền nào bị lỗi", "No background work is failing")];
        var vi = string.Join(", ", failing.Select(work => work.Kind.Name.Vi));
        var en = string.Join(", ", failing.Select(work => work.Kind.Name.En));
        var urgency = failing.Any(work => work.IsSetAside) ? Urgency.Now : Urgency.ThisWeek;
        return
        [
            new(
                Id,
                urgency,
                new(
                    $"Có việc chạy nền bị lỗi, đã tạm gác lại: {vi}",
                    $"Background work has failed and is set aside: {en}"
                )
            )
            {
                Remedy = new(
                    "Các việc khác vẫn chạy. Trên máy chủ, đọc nguyên nhân bằng “journalctl -u procedures”. Khắc phục xong, bấm nút thử lại ở trang Tình trạng hệ thống.",
                    "The other work goes on. On the server, find the cause with “journalctl -u procedures”. Once it is fixed, click Try again on the page System health."
                ),
            },
        ];
    }

    /// <summary>Lets everything that is set aside be tried again at once.</summary>
    public Task TryAgainAsync() => setbacks.ReleaseAllAsync();
}
