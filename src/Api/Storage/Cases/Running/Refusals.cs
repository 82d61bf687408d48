using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>Refusals that every part of the application may return.</summary>
public static class Refusals
{
    public static readonly Refusal Unconfirmed = new(
        "unconfirmed",
        "Việc này cần tài khoản đã được xác nhận. Đồng chí xem cách mở ở mục Tài khoản của tôi.",
        "Your account must be confirmed before you can do this. See My account for instructions."
    );

    public static readonly Refusal NotFound = new(
        "not-found",
        "Không tìm thấy, hoặc đồng chí không có quyền xem.",
        "This item does not exist, or you do not have permission to view it."
    );
    public static readonly Refusal BadRequest = new(
        "bad-request",
        "Không đọc được nội dung gửi lên. Đề nghị kiểm tra lại.",
        "The request could not be read. Check it and try again."
    );
    public static readonly Refusal Unexpected = new(
        "unexpected",
        "Hệ thống gặp sự cố, việc vừa làm chưa được ghi. Đề nghị thử lại sau ít phút.",
        "Something went wrong and nothing was saved. Try again in a few minutes."
    );
    public static readonly Refusal DatabaseUnavailable = new(
        "store-away",
        "Cơ sở dữ liệu đang tạm gián đoạn, việc vừa làm chưa được ghi. Đề nghị thử lại sau ít phút.",
        "The database is temporarily unavailable and nothing was saved. Try again in a few minutes."
    );
    public static readonly Refusal OutcomeUnknown = new(
        "outcome-unknown",
        "Cơ sở dữ liệu chưa xác nhận, nên chưa rõ việc vừa làm đã được ghi hay chưa. Đề nghị đợi ít phút rồi kiểm tra, hoặc gửi lại với cùng Idempotency-Key.",
        "The database did not confirm this change, so it may not have been saved. "
            + "Check in a few minutes, or send it again with the same Idempotency-Key."
    );

    /// <param name="maxBytes">null: the limit is not known here</param>
    public static Refusal TooLarge(long? maxBytes) =>
        maxBytes is { } most
            ? new(
                "too-large",
                $"Tệp hoặc nội dung gửi lên quá lớn: tối đa {FormatSize(most)}.",
                $"The file or request is too large. The limit is {FormatSize(most)}."
            )
            : new("too-large", "Tệp hoặc nội dung gửi lên quá lớn.", "The file or request is too large.");

    private static string FormatSize(long bytes)
    {
        const int kilobyte = 1024;
        const int megabyte = 1024 * kilobyte;
        if (bytes % megabyte == 0)
            return $"{bytes / megabyte} MB";
        return bytes >= kilobyte ? $"{bytes / kilobyte} kB" : $"{bytes} B";
    }
}
