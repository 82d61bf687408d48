using Procedures.Api.Application.Records.Earlier;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Users;

namespace Procedures.Api.Application.Register;

/// <summary>An entry of an organisation's history.</summary>
/// <param name="Words">"Sửa ngày 17/12/2026, Trần Thị Bình: gõ nhầm tên"</param>
public sealed record RegisterEntryView(DateOnly On, string Words, string? Detail);

/// <summary>Describes manual changes to the register in words.</summary>
internal static class RegisterWords
{
    public static bool IsAboutRegister(AuditLogRow row) => What(row.Act) is not null;

    /// <summary>The sentence for the audit log; null if the act is not about the register.</summary>
    public static string? Sentence(AuditLogRow row, ViewContext context)
    {
        if (What(row.Act) is not { } what)
            return null;
        var since = row.FirstDay is { } day ? context.Say($", từ {day.Print()}", $", from {day.Print()}") : "";
        return $"{context.Say(what)}: {row.PersonName}{since}{(row.OtherName is { } paper ? context.Say($", theo {paper}", $", by {paper}") : "")}. {row.Detail}".TrimEnd();
    }

    /// <summary>The sentence for the history of the member or organisation.</summary>
    public static string Cause(AuditLogRow row, ViewContext context)
    {
        var head =
            $"{context.Say(What(row.Act) ?? new(row.Act))} {context.Say("ngày", "on")} {row.At.Day.Print()}, {row.ByName}";
        return row.Reason is { Length: > 0 } reason ? $"{head}: {reason}"
            : row.OtherName is { } paper ? $"{head}: {context.Say("theo", "by")} {paper}"
            : head;
    }

    private static Text? What(string act) =>
        act switch
        {
            "register-corrected" => new("Sửa", "Corrected"),
            "register-imported" => new("Nhập từ tệp", "Imported from a file"),
            "import-undone" => new("Hoàn tác đợt nhập", "Import undone"),
            "member-added" => new("Thêm đảng viên", "Member added"),
            "member-changed" or "organisation-changed" => new("Ghi thay đổi", "Changed"),
            "member-moved" => new("Chuyển sinh hoạt", "Moved to another cell"),
            "member-recognised" => new("Ghi công nhận chính thức", "Recognised"),
            "membership-ended" => new("Đưa ra khỏi danh sách", "Membership ended"),
            "death-noted" => new("Ghi từ trần", "Death noted"),
            "member-act-undone" => new("Hủy việc ghi nhầm", "Undone"),
            "member-act-redated" => new("Sửa ngày", "Day corrected"),
            "member-removed" => new("Bỏ mục ghi nhầm", "Removed as a mistake"),
            "members-joined" => new("Gộp vào mục khác", "Joined to another entry"),
            "organisation-restored" => new("Khôi phục tổ chức", "Organisation restored"),
            "organisation-founded" => new("Thêm tổ chức", "Organisation added"),
            "organisation-moved" => new("Chuyển cấp trên", "Moved in the tree"),
            "organisation-merged" => new("Sáp nhập", "Merged"),
            "organisation-dissolved" => new("Giải thể", "Dissolved"),
            EarlierRecords.Entered => new("Ghi thông tin trước đây", "Earlier record entered"),
            EarlierRecords.Removed => new("Bỏ thông tin ghi nhầm", "Earlier record removed"),
            _ => null,
        };
}
