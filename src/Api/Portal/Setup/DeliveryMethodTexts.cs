using Procedures.Api.Application.Access;

namespace Procedures.Api.Portal.Setup;

/// <summary>The ways in which accounts are handed out, as the page names them.</summary>
internal static class DeliveryMethodTexts
{
    public static (Text Name, Text Consequence) Of(string way) =>
        way switch
        {
            HandOutMethods.Mail => (
                new("Thư", "By mail"),
                new(
                    "Mật khẩu dùng một lần đến địa chỉ trong danh sách; tên đăng nhập báo riêng.",
                    "The one-time password goes to the address in the register; the user name goes another way."
                )
            ),
            HandOutMethods.Provider => (
                new("Đăng nhập của cơ quan", "Office sign-in"),
                new(
                    "Không có mật khẩu ở đây; gắn với tài khoản cơ quan ở trang của từng người.",
                    "No password here; link the office account on the page of each person."
                )
            ),
            HandOutMethods.Paper => (
                new("Không dùng máy", "On paper"),
                new(
                    "Không tạo tài khoản. Việc đến cấp phó có tài khoản, nếu không thì đến cán bộ tổ chức nhập thay.",
                    "No account. The work goes to a deputy who has one, else to the organisation officer."
                )
            ),
            _ => (
                new("Phiếu in", "Printed slips"),
                new(
                    "Mỗi người một phiếu có tên đăng nhập và mật khẩu dùng một lần; phiếu cũ hết dùng được.",
                    "A slip for each person with user name and one-time password; an earlier slip is dead."
                )
            ),
        };
}
