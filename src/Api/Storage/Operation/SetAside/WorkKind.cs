namespace Procedures.Api.Storage.Operation.SetAside;

/// <summary>A kind of background work.</summary>
/// <param name="Id">it is stored, so it never changes</param>
public sealed record WorkKind(string Id, Text Name)
{
    public static readonly WorkKind Deadlines = new("deadlines", new("nhắc hạn", "deadlines and reminders")),
        Rerouting = new("rerouting", new("phân công lại", "reassigning tasks")),
        Openings = new("openings", new("tự mở hồ sơ", "opening cases automatically")),
        Recounts = new("recounts", new("tính lại thời hạn", "recalculating deadlines")),
        Launches = new("launches", new("mở hồ sơ của đợt", "launching campaigns")),
        CampaignEnds = new("campaign-ends", new("kết thúc đợt", "ending campaigns")),
        CampaignEmails = new("campaign-emails", new("thư nhắc của đợt", "campaign reminders")),
        MorningEmails = new("morning-emails", new("thư buổi sáng", "morning emails")),
        Emails = new("emails", new("gửi thư", "sending emails")),
        Messages = new("messages", new("gửi tin nhắn", "sending short messages")),
        Webhooks = new("webhooks", new("gửi dữ liệu cho hệ thống khác", "sending webhooks")),
        Papers = new("papers", new("lưu văn bản đã ban hành", "storing issued papers")),
        Imports = new("imports", new("đọc danh sách tải lên", "reading uploaded lists")),
        Search = new("search", new("cập nhật tìm kiếm", "updating the search index")),
        Upkeep = new("upkeep", new("bảo trì dữ liệu", "maintaining the data"));

    public static readonly ImmutableArray<WorkKind> All =
    [
        Deadlines,
        Rerouting,
        Openings,
        Recounts,
        Launches,
        CampaignEnds,
        CampaignEmails,
        MorningEmails,
        Emails,
        Messages,
        Webhooks,
        Papers,
        Imports,
        Search,
        Upkeep,
    ];
}
