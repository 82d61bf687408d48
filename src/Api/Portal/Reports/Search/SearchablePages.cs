using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Reports.Search;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Cases.Starting;
using Procedures.Api.Portal.Operation.Guide;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Lists;

namespace Procedures.Api.Portal.Reports.Search;

/// <summary>What the portal itself adds to the search: its pages and actions, the guide, and the situations that need no case.</summary>
internal static class SearchablePages
{
    private static readonly string[] GuideTexts = [.. Guides.Parts.Select(part => TextFolding.Fold(part.Words))];

    private static readonly Entry[] PagesForEverybody =
    [
        new("/account/password", new("Đổi mật khẩu", "Change my password")),
        new(ProofPages.SecondFactor, new("Xác thực hai bước", "Two-step verification")),
        new(ProofPages.Confirmation, new("Mở nội dung hạn chế", "Unlock restricted content")),
        new("/account?open=absence", new("Ghi vắng mặt, người làm thay", "Add an absence and a substitute")),
        new("/account?open=contact", new("Đổi thư điện tử, số di động", "Change my email address or phone")),
        new("/account?open=mail", new("Đổi cách nhận thư nhắc việc", "Change my reminder emails")),
        new("/account?open=feed", new("Lịch trên điện thoại", "Calendar on my phone")),
        new("/account?open=recovery", new("Phòng khi quên mật khẩu", "Password recovery")),
        new("/account?open=sessions", new("Nơi đang đăng nhập", "Where I am signed in")),
        new("/account?open=lost", new("Tôi bị mất máy", "I lost a device")),
        new("/work?box=mine", new("Văn bản chờ duyệt, lời đôn đốc", "Papers to approve, follow-ups received")),
        new("/work?box=done#notices", new("Lời nhắc và thông báo", "Reminders and notices")),
    ];

    private static readonly Entry[] PagesForOfficials =
    [
        new("/work?suggestions=all#suggestions", new("Việc nên làm", "Suggestions")),
        new("/cases?due=late", new("Việc quá hạn, đôn đốc", "Overdue tasks and follow-ups")),
        new("/cases?due=any", new("Thời hạn của các hồ sơ", "Deadlines of cases")),
        new("/campaigns", new("Đợt công tác", "Campaigns")),
        new(
            "/year",
            new("Lịch năm: họp, hết dự bị, huy hiệu, đại hội", "The year: meetings, probation, badges, congresses")
        ),
        new("/figures/report", new("Báo cáo tháng, quý, năm gửi cấp trên", "Monthly, quarterly or annual report")),
        new("/figures", new("Số liệu, chỉ tiêu", "Figures and targets")),
        new("/figures?tab=forms", new("Biểu thống kê, báo cáo số liệu", "Report forms")),
        new("/figures?tab=meetings", new("Sinh hoạt chi bộ trong năm", "Cell meetings of the year")),
        new("/ratings", new("Kết quả xếp loại", "Ratings")),
        new("/ratings?due=true", new("Xuất sắc nhiều năm liền", "Excellent in consecutive years")),
        new("/statistics", new("Báo cáo hồ sơ, báo cáo đã lưu", "Case reports and saved views")),
    ];

    private static readonly Entry[] PagesForClerks =
    [
        new("/papers", new("Sổ văn bản đi, giữ số, khóa sổ", "Paper register, reserve a number, close a book")),
        new("/papers/issue", new("Ban hành văn bản", "Issue papers")),
    ];

    private static readonly Entry[] PagesForApprovers =
    [
        new("/approvals/confirm-account", new("Xác nhận tài khoản", "Confirm an account")),
        new("/approvals/access-log", new("Nhật ký giám sát", "Oversight logs")),
    ];

    /// <summary>The pages and actions that the viewer can use.</summary>
    public static IEnumerable<SearchablePage> For(Viewer viewer, Language language)
    {
        Entry[] entries =
        [
            .. PagesForEverybody,
            .. viewer.Posts.IsEmpty ? [] : PagesForOfficials,
            .. viewer.ManagesPapers() ? PagesForClerks : [],
            .. viewer.IsApprover ? PagesForApprovers : [],
            .. viewer.Administrator
                ? Administration.Links.Select(link => new Entry(link.Address, link.Title, link.About))
                : [],
        ];
        return from entry in entries
            let about = entry.About?.In(language)
            let hit = new SearchHit(entry.Name.In(language), entry.Address, about)
            select new SearchablePage(HitKind.Page, hit, $"{entry.Name.Vi} {entry.Name.En} {about}");
    }

    public static IEnumerable<SearchablePage> ListForGuide(Language language) =>
        Guides.Parts.Zip(GuideTexts, (part, text) =>
            new SearchablePage(
                HitKind.Guide,
                new(part.Title.In(language), part.Address),
                $"{part.Title.Vi} {part.Title.En}",
                text
            )
        );

    public static IEnumerable<SearchablePage> ListForRegister(Language language) =>
        from link in RegisterSituation.All.Select(known => known.Link)
        let situation = link.Situation
        let hit = new SearchHit(situation.Name.In(language), link.Address, situation.Follows?.In(language))
        {
            IsAct = true,
        }
        select new SearchablePage(HitKind.Procedure, hit, $"{situation.Name.Vi} {situation.Name.En} {situation.Words}");

    private sealed record Entry(string Address, Text Name, Text? About = null);
}
