using Procedures.Api.Application.Shared.Auditing;

namespace Procedures.Api.Application.Access;

/// <summary>A change to how the owner can sign in to an account. The owner is notified by email.</summary>
internal sealed record AccountChange(AuditAct Act, Text News)
{
    public static readonly AccountChange AppSet = new(
        SignInAudit.FactorSet,
        new("Tài khoản của đồng chí vừa được cài ứng dụng xác thực.", "An authenticator app was added to your account.")
    );

    public static readonly AccountChange AppRemoved = new(
        SignInAudit.FactorRemoved,
        new("Tài khoản của đồng chí vừa bỏ ứng dụng xác thực.", "The authenticator app was removed from your account.")
    );

    public static readonly AccountChange PasskeyAdded = new(
        SignInAudit.PasskeyAdded,
        new("Tài khoản của đồng chí vừa được thêm một khóa truy cập.", "A passkey was added to your account.")
    );

    public static readonly AccountChange PasskeyRemoved = new(
        SignInAudit.PasskeyRemoved,
        new("Tài khoản của đồng chí vừa bỏ một khóa truy cập.", "A passkey was removed from your account.")
    );

    public static readonly AccountChange DeviceLost = new(
        SignInAudit.DeviceLost,
        new(
            "Một máy của đồng chí vừa được báo mất. Phiên đăng nhập, khóa truy cập của máy đó và đường dẫn lịch không dùng được nữa.",
            "One of your devices was reported as lost. Its session, its passkey and your calendar link no longer work."
        )
    );
}
