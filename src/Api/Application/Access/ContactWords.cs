using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Storage.Access.Users;

namespace Procedures.Api.Application.Access;

/// <summary>The texts about email addresses and phone numbers in errors and requests.</summary>
internal static class ContactWords
{
    public static readonly Text WrongEmail = new(
        "Đề nghị ghi một địa chỉ thư điện tử, ví dụ binh@tinhuy.example.",
        "Enter one email address, such as binh@tinhuy.example."
    );

    public static readonly Text WrongPhone = new(
        "Đề nghị ghi số di động có 10 chữ số, bắt đầu bằng 0.",
        "Enter a 10-digit mobile number starting with 0."
    );

    public static readonly Text PhoneNeedsConfirmation = new(
        "Tài khoản chưa được xác nhận nên chưa tự đổi được số di động. Đồng chí chọn Mở nội dung hạn chế ở Tài khoản của tôi, hoặc báo người quản trị.",
        "You cannot change your mobile number until your account is confirmed. Choose Unlock restricted "
            + "content under My account, or ask your administrator."
    );

    /// <summary>"0912345678"</summary>
    public static string? ToNationalFormat(string? phone) => phone?.Replace("+84", "0", StringComparison.Ordinal);

    public static Text NewAddress(string name, string? before, string? after) =>
        RequestLines.Changed(new($"{name}, thư điện tử", $"{name}, email address"), TextOf(before), TextOf(after));

    /// <summary>The lines that describe the change to the approver.</summary>
    public static IEnumerable<Text> Lines(ContactChange change, Contact stored)
    {
        if (change.Email is { } email)
            yield return NewAddress(stored.Name, stored.Email, email);
        if (change.Phone is { } phone)
            yield return RequestLines.Changed(
                new($"{stored.Name}, số di động", $"{stored.Name}, mobile number"),
                TextOf(ToNationalFormat(stored.Phone)),
                TextOf(ToNationalFormat(phone))
            );
    }

    private static Text? TextOf(string? value) => string.IsNullOrEmpty(value) ? null : new(value);
}
