using Procedures.Api.Application.TwoPeople;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.WorkItems;

namespace Procedures.Api.Application.Health;

/// <summary>Checks that every task has an assignee who can sign in, requests have approvers, and the calendar knows the next holidays.</summary>
internal sealed class OfficeChecks(
    StrandedWorkStore stranded,
    TwoPersonRule rule,
    ReferenceDataCache referenceData,
    CaseClock clock
) : IHealthChecks
{
    private const string Work = "work";
    private const string Approvers = "approvers";
    private const string Holidays = "holidays";

    /// <summary>A time limit that starts this many days before a new year can end in that year.</summary>
    private const int DaysAhead = 90;

    public async Task<Check[]> RunAsync() => [await CheckTasksAsync(), await CheckApproversAsync(), CheckHolidays()];

    private async Task<Check> CheckTasksAsync()
    {
        if (!await stranded.AnyAsync())
            return Check.Fine(Work, "Việc nào cũng có người đăng nhập được", "All work has somebody who can sign in");
        var state = new Text("Có việc đang chờ người chưa có tài khoản", "Work waits for somebody who has no account");
        return new(Work, Urgency.Now, state)
        {
            Remedy = new(
                "Cấp hoặc mở lại tài khoản, hoặc giao chức danh cho người khác.",
                "Give or enable an account, or give the post to somebody else."
            ),
            Page = "/administration/trouble#stranded",
        };
    }

    private async Task<Check> CheckApproversAsync()
    {
        var active = (await rule.ProvinceApproversAsync()).Count(approver => approver.IsAble);
        if (active >= TwoPersonRule.ApproversNeeded)
            return Check.Fine(Approvers, "Cấp tỉnh có đủ người duyệt quyền", "The province has its approvers");
        Text state =
            active == 0
                ? new("Cấp tỉnh không có ai duyệt quyền được", "Nobody at the province can approve")
                : new("Cấp tỉnh chỉ có một người duyệt quyền", "The province has only one approver");
        return new(Approvers, active == 0 ? Urgency.Now : Urgency.ThisWeek, state)
        {
            Remedy = new(
                "Bí thư và chủ nhiệm ủy ban kiểm tra của tỉnh đều cần có tài khoản, tự đặt mật khẩu và được xác nhận.",
                "The province's secretary and inspection head each need an account that has its own password and is confirmed."
            ),
            Page = "/administration/approvers",
        };
    }

    private Check CheckHolidays()
    {
        var calendar = referenceData.Current.Calendars.Province;
        var provisional = Enumerable
            .Range(0, DaysAhead + 1)
            .Select(clock.Today.AddDays)
            .Where(day => calendar.IsProvisional(day, day));
        if (provisional.Min(day => (int?)day.Year) is not { } year)
            return Check.Fine(
                Holidays,
                $"Lịch nghỉ {DaysAhead} ngày tới đã theo thông báo chính thức",
                $"The days off of the next {DaysAhead} days follow the official notice"
            );
        var state = new Text($"Lịch nghỉ năm {year} còn là tạm tính", $"The days off of {year} are provisional");
        return new(Holidays, Urgency.ThisWeek, state)
        {
            Remedy = new(
                "Thời hạn có thể lệch vài ngày. Khi có thông báo nghỉ của năm, xác nhận ở trang Lịch làm việc.",
                "Deadlines may be a few days off. When the year's notice is out, confirm it in the working calendar."
            ),
            Page = $"/administration/calendar?year={year}",
        };
    }
}
