namespace Procedures.Api.Application.Shared.Auditing;

/// <summary>The acts of the audit log that change the register.</summary>
internal static class RegisterAudit
{
    internal static readonly AuditAct RegisterImported = new("register-imported", (row, _) =>
        new($"Nhập vào sổ từ tệp, đợt {row.OtherName}.", $"Imported a file into the register (import {row.OtherName}).")
    )
    {
        Title = new("Nhập từ tệp", "Imported from a file"),
        ChangesRegister = true,
    };

    internal static readonly AuditAct ImportUndone = new("import-undone", (row, _) =>
        new($"Hoàn tác đợt nhập {row.OtherName}.", $"Undid import {row.OtherName}.")
    )
    {
        Title = new("Hoàn tác đợt nhập", "Import undone"),
        ChangesRegister = true,
    };

    internal static readonly AuditAct RecordEntered = Act(
        "record-entered",
        new("Ghi thông tin trước đây", "Earlier record entered")
    );

    internal static readonly AuditAct RecordRemoved = Act(
        "record-removed",
        new("Bỏ thông tin ghi nhầm", "Earlier record removed")
    );

    /// <summary>The engine sets these codes, in <c>RegisterAct.Name</c>.</summary>
    internal static readonly AuditAct[] Edits =
    [
        Act("register-corrected", new("Sửa", "Corrected")),
        Act("member-added", new("Thêm đảng viên", "Member added")),
        Act("member-changed", new("Ghi thay đổi", "Changed")),
        Act("organisation-changed", new("Ghi thay đổi", "Changed")),
        Act("member-moved", new("Chuyển sinh hoạt", "Moved to another cell")),
        Act("member-recognised", new("Ghi công nhận chính thức", "Recognised as a full member")),
        Act("membership-ended", new("Đưa ra khỏi danh sách", "Membership ended")),
        Act("death-noted", new("Ghi từ trần", "Death recorded")),
        Act("member-act-undone", new("Hủy việc ghi nhầm", "Undone")),
        Act("member-act-redated", new("Sửa ngày", "Date corrected")),
        Act("member-removed", new("Bỏ mục ghi nhầm", "Removed (entered in error)")),
        Act("members-joined", new("Gộp vào mục khác", "Merged with another entry")),
        Act("organisation-restored", new("Khôi phục tổ chức", "Organisation restored")),
        Act("organisation-founded", new("Thêm tổ chức", "Organisation added")),
        Act("organisation-moved", new("Chuyển cấp trên", "Parent organisation changed")),
        Act("organisation-merged", new("Sáp nhập", "Merged")),
        Act("organisation-dissolved", new("Giải thể", "Dissolved")),
    ];

    private static AuditAct Act(string code, Text title) => new(code, (row, words) =>
        {
            var context = words.Context;
            var since = row.FirstDay is null ? "" : context.Say($", từ {words.From}", $", from {words.From}");
            var basis = row.OtherName is { } paper ? context.Say($", theo {paper}", $", under {paper}") : "";
            var details = $"{row.PersonName}{since}{basis}. {row.Detail}".TrimEnd();
            return new($"{title.Vi}: {details}", $"{title.En}: {details}");
        }) { Title = title, ChangesRegister = true };
}
