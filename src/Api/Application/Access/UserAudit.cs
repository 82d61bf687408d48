using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Storage.Access.Users;

namespace Procedures.Api.Application.Access;

/// <summary>The acts of the audit log on accounts, posts and absences.</summary>
internal static class UserAudit
{
    internal static readonly AuditAct AccountCreated = new("account-created", (row, _) =>
        new(
            $"Tạo tài khoản {row.UserName} cho đồng chí {row.PersonName}.",
            $"Created the account {row.UserName} for {row.PersonName}."
        )
    );

    internal static readonly AuditAct AccountDisabled = new("account-disabled", (row, _) =>
        new(
            $"Khóa tài khoản {row.UserName} của đồng chí {row.PersonName}.",
            $"Disabled the account {row.UserName} ({row.PersonName})."
        )
    );

    internal static readonly AuditAct AccountEnabled = new("account-enabled", (row, _) =>
        new(
            $"Mở lại tài khoản {row.UserName} của đồng chí {row.PersonName}.",
            $"Re-enabled the account {row.UserName} ({row.PersonName})."
        )
    );

    internal static readonly AuditAct OneTimePasswordGiven = new("one-time-password-given", (row, _) =>
        new(
            $"Cấp mật khẩu một lần cho tài khoản {row.UserName} của đồng chí {row.PersonName}.",
            $"Issued a one-time password for the account {row.UserName} ({row.PersonName})."
        )
    );

    internal static readonly AuditAct SubjectUnlinked = new("subject-unlinked", (row, _) =>
        new(
            $"Bỏ gắn tài khoản {row.UserName} của đồng chí {row.PersonName} với hệ thống đăng nhập.",
            $"Unlinked the account {row.UserName} ({row.PersonName}) from the identity provider."
        )
    );

    internal static readonly AuditAct SubjectLinked = new("subject-linked", (row, _) =>
        new(
            $"Gắn tài khoản {row.UserName} của đồng chí {row.PersonName} với {row.OtherName} ({row.Reason}).",
            $"Linked the account {row.UserName} ({row.PersonName}) to {row.OtherName} ({row.Reason})."
        )
    )
    {
        HasReason = false,
    };

    internal static readonly AuditAct PasswordChanged = new("password-changed", (row, _) =>
        new($"Đồng chí {row.PersonName} đổi mật khẩu.", $"{row.PersonName} changed their password.")
    );

    internal static readonly AuditAct SignedOutEverywhere = new("signed-out-everywhere", (row, _) =>
        new($"Đồng chí {row.PersonName} đăng xuất ở mọi nơi.", $"{row.PersonName} signed out on all devices.")
    );

    internal static readonly AuditAct PostGiven = new("post-given", (row, words) =>
        new(
            $"Giao cho đồng chí {row.PersonName} chức danh {words.Post} từ {words.From}.",
            $"Assigned {row.PersonName} to the post of {words.Post} from {words.From}."
        )
    );

    internal static readonly AuditAct PostEnded = new("post-ended", (row, words) =>
        row.LastDay < row.FirstDay
            ? new(
                $"Hủy chức danh {words.Post} chưa bắt đầu của đồng chí {row.PersonName}.",
                $"Cancelled {row.PersonName}'s post as {words.Post} before it started."
            )
            : new(
                $"Kết thúc chức danh {words.Post} của đồng chí {row.PersonName}, ngày cuối {words.To}.",
                $"Ended {row.PersonName}'s post as {words.Post}, with an end date of {words.To}."
            )
    );

    internal static readonly AuditAct AbsenceNoted = new("absence-noted", (row, words) =>
        new(
            $"Ghi đồng chí {row.PersonName} vắng mặt từ {words.From} đến {words.To}{(row.OtherName is { } other ? $", đồng chí {other} làm thay" : ", không có người làm thay")}.",
            $"Recorded that {row.PersonName} is away from {words.From} to "
                + $"{words.To}{(row.OtherName is { } substitute ? $"; {substitute} is the substitute" : " without a substitute")}."
        )
    );

    internal static readonly AuditAct AbsenceEnded = new("absence-ended", (row, words) =>
        row.LastDay < row.FirstDay
            ? new(
                $"Hủy lần vắng mặt từ {words.From} của đồng chí {row.PersonName}.",
                $"Cancelled {row.PersonName}'s absence starting on {words.From}."
            )
            : new(
                $"Rút ngắn lần vắng mặt từ {words.From} của đồng chí {row.PersonName}, ngày cuối {words.To}.",
                $"Shortened {row.PersonName}'s absence, which now runs from {words.From} to {words.To}."
            )
    );

    internal static readonly AuditAct RecoveryAddressSet = new("recovery-address-set", (row, _) =>
        new(
            $"Đồng chí {row.PersonName} ghi nơi nhận mã khi quên mật khẩu.",
            $"{row.PersonName} set an address for password recovery."
        )
    );

    internal static readonly AuditAct RecoveryAddressRemoved = new("recovery-address-removed", (row, _) =>
        new(
            $"Đồng chí {row.PersonName} bỏ nơi nhận mã khi quên mật khẩu.",
            $"{row.PersonName} removed their address for password recovery."
        )
    );

    internal static readonly AuditAct SlipUsed = new("slip-used", (row, _) =>
        new(
            $"Mã QR trên phiếu của đồng chí {row.PersonName} đã được dùng để đăng nhập.",
            $"The QR code on {row.PersonName}'s slip was used to sign in."
        )
    );

    internal static readonly AuditAct DeviceReplaced = new("device-replaced", (row, _) =>
        new(
            $"Đồng chí {row.PersonName} đăng nhập máy mới bằng mã gửi đến địa chỉ của mình.",
            $"{row.PersonName} used a code to sign in on a new device."
        )
    );

    internal static readonly AuditAct PasswordRecovered = new("password-recovered", (row, _) =>
        new(
            $"Đồng chí {row.PersonName} đặt lại mật khẩu bằng mã gửi đến địa chỉ của mình.",
            $"{row.PersonName} used a code to reset their password."
        )
    );

    internal static readonly AuditAct AccountConfirmed = new("account-confirmed", (row, _) =>
        new($"Xác nhận tài khoản của đồng chí {row.PersonName}.", $"Confirmed {row.PersonName}'s account.")
    );

    internal static readonly AuditAct AdministratorCreated = new("administrator-created", (row, _) =>
        new(
            $"Tạo người quản trị đầu tiên {row.UserName}: đồng chí {row.PersonName}.",
            $"Created the first administrator {row.UserName}: {row.PersonName}."
        )
    );

    internal static readonly AuditAct AccountsHandedOut = new("accounts-handed-out", (row, words) =>
        row.OtherName is HandOutMethods.Paper
            ? new(
                $"Ghi đồng chí {row.PersonName}, {words.Post}, không dùng máy.",
                $"Recorded that {row.PersonName}, {words.Post}, works on paper."
            )
            : new(
                $"Giao tài khoản {row.UserName} cho đồng chí {row.PersonName}, {words.Post}: {HandOutMethodOf(row).Vi}.",
                $"Issued the account {row.UserName} to {row.PersonName}, {words.Post}: {HandOutMethodOf(row).En}."
            )
    );

    internal static readonly AuditAct EmailSet = new("email-set", (row, _) =>
        row.Detail is null
            ? new($"Bỏ thư điện tử của đồng chí {row.PersonName}.", $"Removed {row.PersonName}'s email address.")
            : new(
                $"Ghi thư điện tử của đồng chí {row.PersonName}: {row.Detail}.",
                $"Set {row.PersonName}'s email address to {row.Detail}."
            )
    );

    internal static readonly AuditAct PhoneSet = new("phone-set", (row, _) =>
        row.Detail is null
            ? new($"Bỏ số di động của đồng chí {row.PersonName}.", $"Removed {row.PersonName}'s mobile number.")
            : new(
                $"Ghi số di động của đồng chí {row.PersonName}, số cuối {row.Detail}.",
                $"Set {row.PersonName}'s mobile number (ending in {row.Detail})."
            )
    );

    private static Text HandOutMethodOf(AuditLogRow row) =>
        row.OtherName switch
        {
            HandOutMethods.Mail => new("gửi thư", "by email"),
            HandOutMethods.Provider => new("đăng nhập của cơ quan", "office sign-in"),
            _ => new("phiếu in", "printed slip"),
        };
}
