using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Users;

namespace Procedures.Api.Application.Access;

/// <summary>The sentences of the audit log about signing in.</summary>
internal static class SignInWords
{
    /// <summary>Null for an entry about something else.</summary>
    public static string? Sentence(AuditLogRow row, ViewContext context)
    {
        if (WhatHappened(row.Act, row.UserName) is not { } what)
            return null;
        var sentence = context.Say(what.Vi, what.En);
        var origin = Of(new SignInOrigin(row.OtherName ?? "", row.Detail ?? ""));
        return origin.Length == 0 ? $"{sentence}." : $"{sentence} ({origin}).";
    }

    /// <summary>"Chrome, Windows, 10.0.0.7"</summary>
    public static string Of(SignInOrigin origin) =>
        string.Join(", ", new[] { origin.Device, origin.Address }.Where(part => part.Length > 0));

    private static Text? WhatHappened(string act, string? account) =>
        act switch
        {
            SignInActs.SignedIn => new($"Đăng nhập tài khoản {account}", $"Signed in as {account}"),
            SignInActs.Failed when account is null => new(
                "Từ chối một tên đăng nhập không có trong hệ thống",
                "Refused an unknown user name"
            ),
            SignInActs.Failed => new($"Từ chối đăng nhập tài khoản {account}", $"Refused a sign-in as {account}"),
            SignInActs.CodeFailed => new(
                $"Từ chối đăng nhập tài khoản {account}: đúng mật khẩu, sai mã xác thực",
                $"Refused a sign-in as {account}: the password was right, the code was wrong"
            ),
            SignInActs.LockedOut when account is null => new(
                "Tạm chặn một tên đăng nhập không có trong hệ thống",
                "Locked out an unknown user name"
            ),
            SignInActs.LockedOut => new(
                $"Tạm chặn đăng nhập tài khoản {account} vì nhập sai nhiều lần",
                $"Locked out sign-ins as {account} after many failures"
            ),
            SignInActs.FactorSet => new(
                $"Cài xác thực hai bước cho tài khoản {account}",
                $"Set up the second factor of {account}"
            ),
            SignInActs.FactorRemoved => new(
                $"Tắt xác thực hai bước của tài khoản {account}",
                $"Removed the second factor of {account}"
            ),
            SignInActs.RecoveryCodeUsed => new(
                $"Dùng một mã dự phòng của tài khoản {account}",
                $"Used a recovery code of {account}"
            ),
            _ => null,
        };
}
