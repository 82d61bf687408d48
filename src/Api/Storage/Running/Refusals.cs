using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>Refusals that every part of the application may return.</summary>
public static class Refusals
{
    public static readonly Refusal Unconfirmed = new(
        "unconfirmed",
        "Việc này cần tài khoản đã được xác nhận. Đồng chí xem cách mở ở mục Tài khoản của tôi.",
        "This needs a confirmed account. My account says how to confirm it."
    );

    public static readonly Refusal NotFound = new(
        "not-found",
        "Không tìm thấy, hoặc đồng chí không có quyền xem.",
        "Not found, or not yours to see."
    );
    public static readonly Refusal BadRequest = new(
        "bad-request",
        "Không đọc được nội dung gửi lên. Đề nghị kiểm tra lại.",
        "What was sent could not be read. Check it."
    );
    public static readonly Refusal Unexpected = new(
        "unexpected",
        "Hệ thống gặp sự cố, việc vừa làm chưa được ghi. Đề nghị thử lại sau ít phút.",
        "Something went wrong and nothing was written. Try again in a few minutes."
    );
    public static readonly Refusal DatabaseUnavailable = new(
        "store-away",
        "Cơ sở dữ liệu đang tạm gián đoạn, việc vừa làm chưa được ghi. Đề nghị thử lại sau ít phút.",
        "The database is away for the moment and nothing was written. Try again in a few minutes."
    );
    public static readonly Refusal OutcomeUnknown = new(
        "outcome-unknown",
        "Cơ sở dữ liệu chưa xác nhận, nên chưa rõ việc vừa làm đã được ghi hay chưa. Đề nghị đợi ít phút rồi kiểm tra, hoặc gửi lại với cùng Idempotency-Key.",
        "The database has not confirmed this, so it may or may not be saved. Check in a few minutes, or send it again with the same Idempotency-Key."
    );

    /// <param name="mostBytes">null: the limit is not known here</param>
    public static Refusal TooLarge(long? mostBytes) =>
        mostBytes is { } most
            ? new(
                "too-large",
                $"Tệp hoặc nội dung gửi lên quá lớn: tối đa {Size(most)}.",
                $"What was sent is too large: at most {Size(most)}."
            )
            : new("too-large", "Tệp hoặc nội dung gửi lên quá lớn.", "What was sent is too large.");

    private static string Size(long bytes)
    {
        const int kilobyte = 1024;
        const int megabyte = 1024 * kilobyte;
        if (bytes % megabyte == 0)
            return $"{bytes / megabyte} MB";
        return bytes >= kilobyte ? $"{bytes / kilobyte} kB" : $"{bytes} B";
    }
}
