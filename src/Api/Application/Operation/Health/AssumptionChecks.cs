using Procedures.Api.Application.Rules;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>
/// Checks that somebody has accepted every assumed value in use. An upgrade can bring values that nobody has accepted.
/// </summary>
public sealed class AssumptionChecks(Assumptions assumptions) : IHealthChecks
{
    public const string Id = "assumptions";

    public async Task<HealthFinding[]> RunAsync()
    {
        var unaccepted = (await assumptions.InUseAsync(Language.Vietnamese)).Count(value => value.AcceptedBy is null);
        if (unaccepted == 0)
            return
            [
                HealthFinding.Fine(
                    Id,
                    "Các tỷ lệ giả định đang dùng đều đã được chấp nhận",
                    "All assumed quorums and thresholds in use have been accepted"
                ),
            ];

        var state = new Text(
            $"{unaccepted} giá trị giả định đang quyết định kết quả mà chưa ai chấp nhận",
            $"Nobody has accepted {Plural.Format(unaccepted, "assumed value")} on which outcomes depend"
        );
        return
        [
            new(Id, Urgency.ThisWeek, state)
            {
                Remedy = new(
                    "Đọc các giá trị ở trang Triển khai, rồi chấp nhận hoặc sửa lại.",
                    "Read them on the Rollout page, then accept or change them."
                ),
                Page = "/administration/rollout#assumptions",
            },
        ];
    }
}
