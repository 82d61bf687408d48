namespace Procedures.Api.Portal.Shared.Lists;

/// <param name="About">what an administrator does there; the search reads it too</param>
internal sealed record AdministrationLink(string Address, Text Title, Text About);

/// <summary>The pages that the Administration page leads to.</summary>
internal static class Administration
{
    public const string Address = "/administration/begin";

    /// <summary>Leads to the first open step while the setup is in progress, and else to the page itself.</summary>
    public const string NextStep = $"{Address}?next=true";

    public static readonly Text ContinueSetup = new("Tiếp tục thiết lập", "Continue the setup");

    public static readonly Text Title = new("Quản trị", "Administration");

    private static readonly AdministrationLink[] People =
    [
        new(
            "/administration/posts",
            new("Chức danh, tài khoản", "Posts and accounts"),
            new("Tìm người dùng, tạo tài khoản, chức danh còn trống", "Find users, create accounts, see vacant posts")
        ),
        new(
            "/administration/contacts",
            new("Thư điện tử của cán bộ", "Officials' email addresses"),
            new("Nơi nhận thư nhắc việc", "Where reminders go")
        ),
        new(
            "/administration/approvers",
            new("Hai người duyệt quyền", "The two approvers"),
            new("Bí thư và chủ nhiệm ủy ban kiểm tra", "The secretary and the head of inspection")
        ),
        new(
            "/administration/protocol",
            new("Nhật ký", "Audit log"),
            new("Ai đã đổi gì, lúc nào", "Who changed what, and when")
        ),
    ];

    private static readonly AdministrationLink[] Rules =
    [
        new(
            "/rules",
            new("Quy định", "Rules"),
            new("Thời hạn, mẫu, câu hỏi, đối chiếu với văn bản", "Time limits, templates, open questions, regulations")
        ),
        new("/designer", new("Quy trình", "Procedures"), new("Vẽ, chạy thử, công bố", "Design, try out, publish")),
        new("/administration/calendar", new("Lịch làm việc", "Working calendar"), new("Ngày nghỉ, làm bù", "Days off")),
        new(
            "/administration/updates",
            new("Bản cập nhật", "Updates"),
            new("Bản mới đã đổi gì", "What a release changed")
        ),
    ];

    private static readonly AdministrationLink[] Rollout =
    [
        new(
            "/administration/rollout",
            new("Nơi nào dùng quy trình nào", "Who uses which procedures"),
            new("Bật, tắt theo đơn vị; quy trình còn thiếu gì", "Switch on by unit; missing prerequisites")
        ),
        new(
            "/administration/office",
            new("Đơn vị của đồng chí", "Your office"),
            new("Tên, mã của tỉnh; gửi thư thử", "Names, province, test email")
        ),
        new(
            "/administration/paper-books",
            new("Sổ văn bản", "Paper numbering"),
            new("Số cuối đã dùng", "Last numbers used")
        ),
    ];

    private static readonly AdministrationLink[] Operations =
    [
        new(
            "/administration/outbox",
            new("Thư", "Outbox"),
            new("Đã gửi, đang chờ, bị lỗi", "Sent, waiting and failed emails")
        ),
        new(
            "/administration/systems",
            new("Hệ thống khác", "Other systems"),
            new("Kết nối, tài khoản dịch vụ", "Connections and service accounts")
        ),
        new(
            "/administration/anchors",
            new("Dấu niêm hằng ngày", "Daily anchors"),
            new("Bằng chứng lịch sử hồ sơ không bị sửa", "Proof that no case history was altered")
        ),
    ];

    public static readonly (Text Title, AdministrationLink[] Links)[] Sections =
    [
        (new("Con người", "People"), People),
        (new("Quy định, quy trình", "Rules and procedures"), Rules),
        (new("Triển khai", "Rollout"), Rollout),
        (new("Hệ thống", "System"), Operations),
    ];

    public static IEnumerable<AdministrationLink> Links =>
        Sections
            .SelectMany(section => section.Links)
            .Append(
                new(Address, Title, new("Tình trạng, hồ sơ có lỗi, thiết lập", "Health, cases with errors, setup"))
            );
}
