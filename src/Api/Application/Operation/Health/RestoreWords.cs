namespace Procedures.Api.Application.Operation.Health;

public static class RestoreWords
{
    public static readonly Text HowToOpenSignIn = new(
        "Hỏi người quản trị: từ lúc sao lưu, tài khoản nào đã bị khóa, thôi chức danh, hoặc đổi mật khẩu vì bị lộ? "
            + "Rồi chạy “procedures open-sign-in --lock TÊN,TÊN”; không có ai thì bỏ --lock.",
        "Ask the administrators which accounts were disabled, lost a post or replaced a leaked password since the backup. "
            + "Then run “procedures open-sign-in --lock NAME,NAME”. If there are none, leave out --lock."
    );
}
