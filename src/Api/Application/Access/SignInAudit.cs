using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Application.Access;

/// <summary>The acts of the audit log about signing in.</summary>
public static class SignInAudit
{
    public static readonly AuditAct SignedIn = Act(SignInActs.SignedIn, account =>
        new($"Đăng nhập tài khoản {account}", $"Signed in as {account}")
    );

    public static readonly AuditAct Failed = Act(SignInActs.Failed, account =>
        account is null
            ? new("Từ chối một tên đăng nhập không có trong hệ thống", "Failed sign-in with an unknown username")
            : new($"Từ chối đăng nhập tài khoản {account}", $"Failed sign-in as {account}")
    );

    public static readonly AuditAct CodeFailed = Act(SignInActs.CodeFailed, account =>
        new(
            $"Từ chối đăng nhập tài khoản {account}: đúng mật khẩu, sai mã xác thực",
            $"Failed sign-in as {account}: correct password, incorrect code"
        )
    );

    public static readonly AuditAct LockedOut = Act(SignInActs.LockedOut, account =>
        account is null
            ? new("Tạm chặn một tên đăng nhập không có trong hệ thống", "Locked out an unknown username")
            : new(
                $"Tạm chặn đăng nhập tài khoản {account} vì nhập sai nhiều lần",
                $"Locked out {account} after too many failed sign-ins"
            )
    );

    public static readonly AuditAct FactorSet = Act(SignInActs.FactorSet, account =>
        new($"Cài xác thực hai bước cho tài khoản {account}", $"Set up two-step verification for {account}")
    );

    public static readonly AuditAct FactorRemoved = Act(SignInActs.FactorRemoved, account =>
        new($"Tắt xác thực hai bước của tài khoản {account}", $"Turned off two-step verification for {account}")
    );

    public static readonly AuditAct RecoveryCodeUsed = Act(SignInActs.RecoveryCodeUsed, account =>
        new($"Dùng một mã dự phòng của tài khoản {account}", $"Used a recovery code for {account}")
    );

    public static readonly AuditAct PasskeyAdded = Act(SignInActs.PasskeyAdded, account =>
        new($"Thêm khóa truy cập cho tài khoản {account}", $"Added a passkey for {account}")
    );

    public static readonly AuditAct PasskeyRemoved = Act(SignInActs.PasskeyRemoved, account =>
        new($"Bỏ một khóa truy cập của tài khoản {account}", $"Removed a passkey of {account}")
    );

    public static readonly AuditAct PasskeyRefused = Act(SignInActs.PasskeyRefused, account =>
        account is null
            ? new("Từ chối một khóa truy cập không có trong hệ thống", "Refused an unknown passkey")
            : new($"Từ chối một khóa truy cập của tài khoản {account}", $"Refused a passkey of {account}")
    );

    /// <summary>The origin of its entry is the lost device.</summary>
    public static readonly AuditAct DeviceLost = Act(SignInActs.DeviceLost, account =>
        new($"Báo mất một máy của tài khoản {account}", $"Reported a device of {account} as lost")
    );

    /// <summary>"Chrome, Windows, 10.0.0.7"</summary>
    public static string DescribeOrigin(SignInOrigin origin) =>
        string.Join(", ", new[] { origin.Device, origin.Address }.Where(part => part.Length > 0));

    private static AuditAct Act(string code, Func<string?, Text> whatHappened) => new(code, (row, _) =>
        {
            var what = whatHappened(row.UserName);
            var origin = DescribeOrigin(new SignInOrigin(row.OtherName ?? "", row.Detail ?? ""));
            var end = origin.Length == 0 ? "." : $" ({origin}).";
            return new(what.Vi + end, what.En + end);
        });
}
