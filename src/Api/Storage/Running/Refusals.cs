using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>Refusals that every subject may give.</summary>
public static class Refusals
{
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
    public static readonly Refusal StoreAway = new(
        "store-away",
        "Cơ sở dữ liệu đang tạm gián đoạn, việc vừa làm chưa được ghi. Đề nghị thử lại sau ít phút.",
        "The database is away for the moment and nothing was written. Try again in a few minutes."
    );
    public static readonly Refusal TooLarge = new(
        "too-large",
        "Tệp hoặc nội dung gửi lên quá lớn.",
        "What was sent is too large."
    );
}
