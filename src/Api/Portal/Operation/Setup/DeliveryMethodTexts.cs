using Procedures.Api.Application.Access;

namespace Procedures.Api.Portal.Operation.Setup;

/// <summary>The ways in which accounts are handed out, as the page names them.</summary>
internal static class DeliveryMethodTexts
{
    public static (Text Name, Text Consequence) Describe(string method) =>
        method switch
        {
            HandOutMethods.Mail => (
                new("Thư", "Email"),
                new(
                    "Mật khẩu dùng một lần đến địa chỉ trong danh sách; tên đăng nhập báo riêng.",
                    "The one-time password is sent to the address in the register. Give each person their username separately."
                )
            ),
            HandOutMethods.Provider => (
                new("Đăng nhập của cơ quan", "Office sign-in"),
                new(
                    "Không có mật khẩu ở đây; gắn với tài khoản cơ quan ở trang của từng người.",
                    "No password is needed. Link each person's office account on their user page."
                )
            ),
            HandOutMethods.Paper => (
                new("Không dùng máy", "On paper"),
                new(
                    "Không tạo tài khoản. Việc đến cấp phó có tài khoản, nếu không thì đến cán bộ tổ chức nhập thay.",
                    "No account is created. Tasks go to a deputy with an account, or otherwise to the organisation officer."
                )
            ),
            _ => (
                new("Phiếu in", "Printed slips"),
                new(
                    "Mỗi người một phiếu có tên đăng nhập và mật khẩu dùng một lần; phiếu cũ hết dùng được.",
                    "Each person gets a slip with their username and a one-time password. Earlier slips stop working."
                )
            ),
        };
}
