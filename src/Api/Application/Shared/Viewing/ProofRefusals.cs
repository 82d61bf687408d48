using Procedures.Running;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>The refusals for a session that is valid only for ordinary work and tries to do more.</summary>
public static class ProofRefusals
{
    public static readonly Refusal SecondFactor = new(
        "second-factor-to-set-up",
        "Việc này cần xác thực hai bước. Đồng chí vào Tài khoản của tôi → Xác thực hai bước.",
        "This needs two-step verification. Go to My account → Two-step verification."
    );

    public static readonly Refusal SignInAgain = new(
        "sign-in-again",
        "Việc này cần đăng nhập lại. Trên máy riêng, hệ thống chỉ nhớ đăng nhập cho việc thường.",
        "Sign in again to do this. Your own device stays signed in only for ordinary work."
    );

    public static readonly Refusal Password = new(
        SignInAgain.Code,
        "Không có mật khẩu thì chỉ làm được việc thường. Đồng chí vào Tài khoản của tôi → Đặt mật khẩu.",
        "Without a password, you can do only ordinary work. Go to My account → Set a password."
    );
}
