using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Users;

namespace Procedures.Api.Application.Papers.Books;

/// <summary>The audit log's names for actions on registers of papers.</summary>
internal static class PaperWords
{
    public const string Noted = "paper-noted",
        Held = "paper-held",
        Cancelled = "paper-cancelled",
        Corrected = "paper-corrected",
        Revoked = "paper-revoked",
        Dropped = "paper-dropped",
        BookClosed = "paper-book-closed",
        BookBegun = "paper-book-begun",
        Scanned = "paper-scan-kept";

    public static Text Of(string act) => Find(act) ?? new(act);

    private static Text? Find(string act) =>
        act switch
        {
            Noted => new("Ghi vào sổ văn bản", "Noted in the register of papers"),
            Held => new("Giữ số văn bản", "Held a number of a paper"),
            Cancelled => new("Hủy số văn bản", "Cancelled a number of a paper"),
            Corrected => new("Sửa dòng trong sổ văn bản", "Corrected a line of the register of papers"),
            Revoked => new("Ghi văn bản bị bãi bỏ", "Noted that a paper was revoked"),
            Dropped => new("Bỏ dòng ghi nhầm trong sổ văn bản", "Took a mistaken line out of the register of papers"),
            Scanned => new("Lưu bản chụp văn bản", "Kept the scan of a paper"),
            BookClosed => new("Khóa sổ văn bản", "Closed a register of papers"),
            BookBegun => new("Ghi số dùng trước khi có chương trình", "Noted the numbers of before the program"),
            _ => null,
        };

    /// <summary>Returns the sentence for the audit log; null if the action is not about a register of papers.</summary>
    public static string? Sentence(AuditLogRow row, ViewContext context) =>
        Find(row.Act) is not { } what
            ? null
            : $"{context.Say(what)}: {row.OtherName}{(row.Organisation is { } issuer ? $", {context.OrganisationWords(issuer)}" : "")}. {row.Detail}".TrimEnd();
}
