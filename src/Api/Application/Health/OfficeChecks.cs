using Procedures.Api.Application.TwoPeople;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.WorkItems;
using Procedures.Deadlines;

namespace Procedures.Api.Application.Health;

/// <summary>All work has somebody, requests have approvers, and the calendar knows the next holidays.</summary>
internal sealed class OfficeChecks(
    StrandedWorkStore stranded,
    TwoPersonRule rule,
    ReferenceDataCache referenceData,
    CaseClock clock
) : IChecks
{
    private const string Work = "work";
    private const string Approvers = "approvers";
    private const string Holidays = "holidays";

    /// <summary>Limits that begin so long before a year already reach into it.</summary>
    private const int MonthsAhead = 2;

    public async Task<Check[]> RunAsync() => [await OfWorkAsync(), await OfApproversAsync(), OfHolidays()];

    private async Task<Check> OfWorkAsync()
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

    private async Task<Check> OfApproversAsync()
    {
        var able = (await rule.OfProvinceAsync()).Count(approver => approver.IsAble);
        if (able >= TwoPersonRule.ApproversNeeded)
            return Check.Fine(Approvers, "Cấp tỉnh có đủ người duyệt quyền", "The province has its approvers");
        Text state =
            able == 0
                ? new("Cấp tỉnh không có ai duyệt quyền được", "Nobody at the province can approve")
                : new("Cấp tỉnh chỉ có một người duyệt quyền", "The province has only one approver");
        return new(Approvers, able == 0 ? Urgency.Now : Urgency.ThisWeek, state)
        {
            Remedy = new(
                "Bí thư và chủ nhiệm ủy ban kiểm tra của tỉnh đều cần có tài khoản, tự đặt mật khẩu và được xác nhận.",
                "The province's secretary and inspection head each need an account that has its own password and is confirmed."
            ),
            Page = "/administration/approvers",
        };
    }

    private Check OfHolidays()
    {
        var year = clock.Today.AddMonths(MonthsAhead).Year;
        // Tết always falls between these days, and it is the longest holiday
        var (first, last) = (new DateOnly(year, 1, 21), new DateOnly(year, 2, 20));
        var daysOff = referenceData.Current.Calendars.Province.Rows.Where(row => row.Kind == DayKind.Off);
        if (daysOff.Any(row => row.Day >= first && row.Day <= last))
            return Check.Fine(Holidays, $"Đã có lịch nghỉ năm {year}", $"The calendar has the holidays of {year}");
        return new(
            Holidays,
            Urgency.ThisWeek,
            new($"Chưa có lịch nghỉ năm {year}", $"The calendar lacks the holidays of {year}")
        )
        {
            Remedy = new(
                "Thời hạn đang tính ngày Tết là ngày làm việc. Nhập các ngày nghỉ của năm đó.",
                "Limits count Tết as working days. Enter the days off of that year."
            ),
            Page = $"/administration/calendar?year={year}",
        };
    }
}
