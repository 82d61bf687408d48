using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Storage.Operation.Backup;

namespace Procedures.Api.Host.Operation;

/// <summary>Tells the operator what happened to numbers and accounts in a restore.</summary>
internal static class RestoreReport
{
    public static Text Describe(RestoreOutcome outcome) =>
        outcome switch
        {
            { IsComplete: false } => new(
                "Không có cơ sở dữ liệu mới nhất (set-aside) để biết việc đã làm sau bản sao lưu. Mỗi sổ văn bản sẽ hỏi số cuối trước khi cấp số. "
                    + $"Khóa truy cập, địa chỉ lịch và mã của hệ thống khác phải tạo lại.\nĐĂNG NHẬP ĐANG ĐÓNG. {RestoreWords.HowToOpenSignIn.Vi}",
                "No set-aside database tells what was done after the backup. Each paper book will ask for its last number before it issues one. "
                    + $"Passkeys, calendar links and service tokens must be made again.\nSIGN-IN IS CLOSED. {RestoreWords.HowToOpenSignIn.En}"
            ),
            { Source: null } => new("Mọi người phải đăng nhập lại.", "Everyone must sign in again."),
            _ => new(
                $"Tài khoản và số hồ sơ lấy theo {outcome.Source}; {outcome.ReservedNumbers} số văn bản cấp sau bản sao lưu được giữ trong sổ. Mọi người phải đăng nhập lại.",
                $"Accounts and case numbers are as in {outcome.Source}. Paper numbers issued after the backup are reserved: {outcome.ReservedNumbers}. Everyone must sign in again."
            ),
        };

    /// <summary>
    /// For "carry-over" after going back to an earlier version. That version cannot ask for the missing data, so the
    /// operator must enter it.
    /// </summary>
    public static readonly Text NothingToCarryOver = new(
        "Không đọc được cơ sở dữ liệu mới nhất (set-aside). Số văn bản đã cấp và tài khoản đã khóa sau bản sao lưu phải ghi lại trước khi mọi người làm việc.",
        "No set-aside database tells what was done after the backup. Enter the paper numbers and disable the accounts of that time before people work again."
    );
}
