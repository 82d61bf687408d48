using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Users;

namespace Procedures.Api.Application.Register;

/// <summary>An entry of an organisation's history.</summary>
/// <param name="Words">"Sửa ngày 17/12/2026, Trần Thị Bình: gõ nhầm tên"</param>
public sealed record RegisterEntryView(DateOnly On, string Words, string? Detail);

/// <summary>Describes manual changes to the register in words.</summary>
internal static class RegisterWords
{
    public static bool IsAboutRegister(AuditLogRow row) => AuditActs.Find(row.Act).ChangesRegister;

    /// <summary>The sentence for the history of the member or organisation.</summary>
    public static string DescribeCause(AuditLogRow row, ViewContext context)
    {
        var summary =
            $"{context.Say(AuditActs.Find(row.Act).Title)} {context.Say("ngày", "on")} {row.At.Day.Print()}, {row.ByName}";
        if (row.Reason is { Length: > 0 } reason)
            return $"{summary}: {reason}";
        return row.OtherName is { } paper ? $"{summary}: {context.Say("theo", "under")} {paper}" : summary;
    }
}
