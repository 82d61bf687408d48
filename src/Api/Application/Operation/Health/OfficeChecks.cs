using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>Checks that every task has an assignee who can sign in, requests have approvers, and the calendar knows the next holidays.</summary>
internal sealed class OfficeChecks(
    StrandedWorkStore strandedWork,
    TwoPersonRule twoPersonRule,
    ReferenceDataCache referenceData,
    CaseClock clock
) : IHealthChecks
{
    private const string Work = "work";
    private const string Approvers = "approvers";
    private const string Holidays = "holidays";

    /// <summary>A time limit that starts this many days before a new year can end in that year.</summary>
    private const int DaysAhead = 90;

    public async Task<HealthFinding[]> RunAsync() =>
        [await CheckTasksAsync(), await CheckApproversAsync(), CheckHolidays()];

    private async Task<HealthFinding> CheckTasksAsync()
    {
        if (!await strandedWork.AnyAsync())
            return HealthFinding.Fine(
                Work,
                "Việc nào cũng có người đăng nhập được",
                "Every task has an assignee who can sign in"
            );
        var state = new Text(
            "Có việc đang chờ người chưa có tài khoản",
            "Some tasks are assigned to people without an account"
        );
        return new(Work, Urgency.Now, state)
        {
            Remedy = new(
                "Cấp hoặc mở lại tài khoản, hoặc giao chức danh cho người khác.",
                "Create or enable their accounts, or assign the posts to someone else."
            ),
            Page = "/administration/begin#stranded",
        };
    }

    private async Task<HealthFinding> CheckApproversAsync()
    {
        var active = (await twoPersonRule.OfficeApproversAsync()).Count(approver => approver.IsAble);
        Text office = referenceData.Current.Directory.StandaloneAt(clock.Today) is null
            ? new("Cấp tỉnh", "The province")
            : new("Đảng ủy", "The committee");
        if (active >= TwoPersonRule.ApproversNeeded)
            return HealthFinding.Fine(
                Approvers,
                $"{office.Vi} có đủ người duyệt quyền",
                $"{office.En} has enough approvers"
            );
        Text state =
            active == 0
                ? new($"{office.Vi} không có ai duyệt quyền được", $"{office.En} has no approvers")
                : new($"{office.Vi} chỉ có một người duyệt quyền", $"{office.En} has only one approver");
        return new(Approvers, active == 0 ? Urgency.Now : Urgency.ThisWeek, state)
        {
            Remedy = new(
                "Bí thư và chủ nhiệm ủy ban kiểm tra đều cần có tài khoản, tự đặt mật khẩu và được xác nhận.",
                "The secretary and the head of inspection each need a confirmed account with a "
                    + "password they set themselves."
            ),
            Page = "/administration/approvers",
        };
    }

    private HealthFinding CheckHolidays()
    {
        var calendar = referenceData.Current.Calendars.Province;
        var provisional = Enumerable
            .Range(0, DaysAhead + 1)
            .Select(clock.Today.AddDays)
            .Where(day => calendar.IsProvisional(day, day));
        if (provisional.Min(day => (int?)day.Year) is not { } year)
            return HealthFinding.Fine(
                Holidays,
                $"Lịch nghỉ {DaysAhead} ngày tới đã theo thông báo chính thức",
                $"Holidays for the next {DaysAhead} days match the official notice"
            );
        var state = new Text($"Lịch nghỉ năm {year} còn là tạm tính", $"Holidays for {year} are provisional");
        return new(Holidays, Urgency.ThisWeek, state)
        {
            Remedy = new(
                "Thời hạn có thể lệch vài ngày. Khi có thông báo nghỉ của năm, xác nhận ở trang Lịch làm việc.",
                "Deadlines may be out by a few days. Once the holiday notice is published, confirm it in the "
                    + "working calendar."
            ),
            Page = $"/administration/calendar?year={year}",
        };
    }
}
