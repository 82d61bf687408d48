namespace Procedures.Api.Portal.Access;

/// <summary>The texts for an act on a user: its title, its consequence and its button.</summary>
public sealed record UserActWords(string Name, Text Title, Text Consequence, Text Button, Text Done)
{
    /// <summary>The act is shown for confirmation first, because it cannot be undone or takes something away.</summary>
    public bool NeedsConfirmation { get; init; } = true;
    public bool IsSerious { get; init; }
    public bool NeedsReason { get; init; }

    private static readonly UserActWords[] All =
    [
        new(
            "account",
            new("Tạo tài khoản", "Create account"),
            new(
                "Hệ thống cấp một mật khẩu dùng một lần, chỉ hiện một lần. Lần đầu đăng nhập phải đặt mật khẩu của mình.",
                "A one-time password is generated and shown only once. The user chooses their own when they first sign in."
            ),
            new("Tạo tài khoản", "Create account"),
            new("Đã tạo tài khoản.", "Account created.")
        ),
        new(
            "password",
            new("Cấp mật khẩu một lần", "Issue one-time password"),
            new(
                "Mật khẩu cũ, ứng dụng xác thực, khóa truy cập không dùng được nữa và mọi phiên đang mở kết thúc. Phiếu mới, kể cả cho điện thoại mới, chỉ hiện một lần.",
                "The old password, the authenticator app and all passkeys will stop working, and all sessions will be signed out. The new slip, which also serves a new phone, is shown only once."
            ),
            new("Cấp mật khẩu", "Issue password"),
            new("Đã cấp mật khẩu.", "Password issued.")
        )
        {
            IsSerious = true,
        },
        new(
            "subject",
            new("Gắn với hệ thống đăng nhập", "Link to identity provider"),
            new(
                "Người này chỉ còn đăng nhập bằng tài khoản cơ quan; mật khẩu ở đây bị xóa. Để trống cả hai mục để bỏ gắn.",
                "The user will sign in only with their office account, and their password here is deleted. Leave both fields blank to unlink it."
            ),
            new("Lưu", "Save"),
            new("Đã lưu.", "Saved.")
        )
        {
            NeedsConfirmation = false,
        },
        new(
            "unlink",
            new("Bỏ gắn hệ thống đăng nhập", "Unlink from identity provider"),
            new(
                "Tài khoản cơ quan đang gắn không vào đây được nữa; mọi phiên đang mở kết thúc. Để vào lại, người dùng cần mật khẩu một lần.",
                "The linked office account will lose access and all sessions will be signed out. To sign in again, the user needs a one-time password."
            ),
            new("Bỏ gắn", "Unlink"),
            new("Đã bỏ gắn.", "Account unlinked.")
        )
        {
            IsSerious = true,
        },
        new(
            "disable",
            new("Khóa tài khoản", "Disable account"),
            new(
                "Không đăng nhập được nữa; mọi phiên đang mở kết thúc ngay.",
                "The user will be signed out immediately and will not be able to sign in."
            ),
            new("Khóa tài khoản", "Disable account"),
            new("Đã khóa tài khoản.", "Account disabled.")
        )
        {
            IsSerious = true,
            NeedsReason = true,
        },
        new(
            "enable",
            new("Mở lại tài khoản", "Enable account"),
            new(
                "Đăng nhập lại được bằng mật khẩu cũ.",
                "The user will be able to sign in with their previous password."
            ),
            new("Mở lại", "Enable"),
            new("Đã mở lại tài khoản.", "Account enabled.")
        )
        {
            NeedsConfirmation = false,
            NeedsReason = true,
        },
        new(
            "post",
            new("Giao chức danh", "Assign post"),
            new(
                "Từ ngày bắt đầu, việc của chức danh đến đồng chí này, và đồng chí này xem được hồ sơ của tổ chức và cấp dưới.",
                "From the start date, this person receives the post's tasks and can view the cases of the organisation and its units."
            ),
            new("Giao chức danh", "Assign post"),
            new(
                "Đã giao chức danh. Việc đang mở được chuyển theo.",
                "Post assigned. Open tasks are reassigned automatically."
            )
        ),
        new(
            "end-post",
            new("Kết thúc chức danh", "Remove from post"),
            new(
                "Sau ngày cuối, việc của chức danh chuyển cho người kế tiếp; việc đã nhận mà chưa xong trở lại. Bản nháp chuyển theo việc, trừ việc hạn chế và ý kiến cá nhân.",
                "After the end date, the post's tasks go to the next person in line. Unfinished tasks that were claimed are released. Drafts go with the tasks, unless they are restricted or a personal opinion."
            ),
            new("Kết thúc chức danh", "Remove from post"),
            new(
                "Đã kết thúc chức danh. Việc đang mở được chuyển theo.",
                "End date saved. Open tasks are reassigned automatically."
            )
        )
        {
            IsSerious = true,
        },
        new(
            "absence",
            new("Ghi vắng mặt", "Add absence"),
            new(
                "Từ sáng ngày đầu, việc chuyển cho người làm thay; sau ngày cuối, việc chưa làm trở lại. Việc hạn chế không chuyển cho người làm thay mà theo thứ tự chức danh.",
                "Tasks go to the substitute on the first morning, and unfinished ones return after the last day. Restricted tasks go to the next post in line instead."
            ),
            new("Ghi vắng mặt", "Add absence"),
            new("Đã ghi vắng mặt.", "Absence added.")
        ),
        new(
            "end-absence",
            new("Kết thúc hoặc rút ngắn vắng mặt", "End or shorten an absence"),
            new(
                "Ngày cuối ở trước ngày đầu nghĩa là hủy cả lần vắng mặt. Việc chưa làm trở lại sau ngày cuối.",
                "To cancel the absence, enter a date before it starts. Unfinished tasks return after the last day."
            ),
            new("Lưu ngày cuối", "Save end date"),
            new("Đã lưu ngày cuối của lần vắng mặt.", "End date saved.")
        )
        {
            NeedsConfirmation = false,
        },
    ];

    public static UserActWords? Find(string name) => All.FirstOrDefault(act => act.Name == name);

    public static Text? FindSuccessMessage(string? name) =>
        name switch
        {
            null => null,
            "contact" => new Text("Đã lưu thư điện tử, số di động.", "Contact details saved."),
            "lost" => new Text(
                "Máy bị mất không vào được nữa. Nếu máy có lưu mật khẩu hoặc ứng dụng xác thực, chủ tài khoản cần đổi mật khẩu và cài lại ứng dụng.",
                "The lost device has been shut out. If it held the password or the authenticator app, change the password and set up the app again."
            ),
            _ => Find(name)?.Done,
        };
}
