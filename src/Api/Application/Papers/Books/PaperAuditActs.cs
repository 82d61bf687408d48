using Procedures.Api.Application.Shared.Auditing;

namespace Procedures.Api.Application.Papers.Books;

/// <summary>The actions on paper registers that the audit log records.</summary>
internal static class PaperAuditActs
{
    public static readonly AuditAct Noted = Act(
        "paper-noted",
        new("Ghi vào sổ văn bản", "Added an entry to the paper register")
    );
    public static readonly AuditAct Held = Act("paper-held", new("Giữ số văn bản", "Reserved a paper number"));
    public static readonly AuditAct Cancelled = Act(
        "paper-cancelled",
        new("Hủy số văn bản", "Cancelled a paper number")
    );
    public static readonly AuditAct Corrected = Act(
        "paper-corrected",
        new("Sửa dòng trong sổ văn bản", "Corrected an entry in the paper register")
    );
    public static readonly AuditAct Revoked = Act(
        "paper-revoked",
        new("Ghi văn bản bị bãi bỏ", "Recorded a paper as revoked")
    );
    public static readonly AuditAct Dropped = Act(
        "paper-dropped",
        new("Bỏ dòng ghi nhầm trong sổ văn bản", "Removed an incorrect entry from the paper register")
    );
    public static readonly AuditAct Scanned = Act(
        "paper-scan-kept",
        new("Lưu bản chụp văn bản", "Saved a scan of a paper")
    );
    public static readonly AuditAct BookClosed = Act(
        "paper-book-closed",
        new("Khóa sổ văn bản", "Closed a book in the paper register")
    );
    public static readonly AuditAct BookBegun = Act(
        "paper-book-begun",
        new("Ghi số dùng trước khi có chương trình", "Recorded the numbers used before this system")
    );
    public static readonly AuditAct LastConfirmed = Act(
        "paper-last-confirmed",
        new("Ghi số cuối đã cấp trước khi khôi phục", "Recorded the last number issued before a restore")
    );

    private static AuditAct Act(string code, Text title) => new(code, (row, words) =>
        {
            var issuer = row.Organisation is null ? "" : $", {words.Organisation}";
            var details = $"{row.OtherName}{issuer}. {row.Detail}".TrimEnd();
            return new($"{title.Vi}: {details}", $"{title.En}: {details}");
        }) { Title = title };
}
