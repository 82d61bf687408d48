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

    /// <summary>"0912345678"</summary>
    public static string? InNationalFormat(string? phone) => phone?.Replace("+84", "0", StringComparison.Ordinal);

    /// <summary>What the second person reads.</summary>
    public static IEnumerable<Text> Lines(ContactChange change, string name)
    {
        if (change.Email is "")
            yield return new($"{name}: bỏ địa chỉ thư điện tử", $"{name}: email address removed");
        else if (change.Email is { } email)
            yield return new($"{name}: thư điện tử mới {email}", $"{name}: new email address {email}");

        if (change.Phone is "")
            yield return new($"{name}: bỏ số di động", $"{name}: mobile number removed");
        else if (InNationalFormat(change.Phone) is { } phone)
            yield return new($"{name}: số di động mới {phone}", $"{name}: new mobile number {phone}");
    }
}
