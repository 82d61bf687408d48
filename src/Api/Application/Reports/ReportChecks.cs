using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Storage.Reports;

namespace Procedures.Api.Application.Reports;

/// <summary>
/// Names the damaged cases that block reports. A restricted case is in no report, so it is never named.
/// </summary>
internal sealed class ReportChecks(UnreadableCases unreadable) : IHealthChecks
{
    private const string Id = "reports";

    public async Task<HealthFinding[]> RunAsync()
    {
        var cases = await unreadable.ListAsync(CancellationToken.None);
        if (cases.Count == 0)
            return [HealthFinding.Fine(Id, "Báo cáo đọc được mọi hồ sơ", "Reports can read every case")];

        var numbers = ReportRefusals.NumbersOf(cases);
        var state = new Text(
            $"Có báo cáo đang dừng vì không đọc được hồ sơ {numbers.Vi}",
            $"Some reports wait for cases that cannot be read: {numbers.En}"
        );
        return
        [
            new(Id, Urgency.Now, state)
            {
                Remedy = new(
                    "Trên máy chủ, chạy “procedures verify” để xem chỗ hỏng. "
                        + "Khôi phục từ bản sao lưu, rồi chạy “procedures reindex”.",
                    "On the server, run “procedures verify” to see the damage. "
                        + "Restore from a backup, then run “procedures reindex”."
                ),
            },
        ];
    }
}
