using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Users;

namespace Procedures.Api.Application.Access;

/// <summary>The texts about email addresses and phone numbers in errors, requests and the audit log.</summary>
internal static class ContactWords
{
    public const string EmailSet = "email-set";
    public const string PhoneSet = "phone-set";

    public static readonly Text WrongEmail = new(
        "Đề nghị ghi một địa chỉ thư điện tử, ví dụ binh@tinhuy.example.",
        "Enter one email address, such as binh@tinhuy.example."
    );

    public static readonly Text WrongPhone = new(
        "Đề nghị ghi số di động có 10 chữ số, bắt đầu bằng 0.",
        "Give a mobile number of 10 digits that begins with 0."
    );

    /// <summary>"0912345678"</summary>
    public static string? Dialled(string? phone) => phone?.Replace("+84", "0", StringComparison.Ordinal);

    /// <summary>What the second person reads.</summary>
    public static IEnumerable<Text> Lines(ContactChange change, string name)
    {
        if (change.Email is "")
            yield return new($"{name}: bỏ địa chỉ thư điện tử", $"{name}: no email address any more");
        else if (change.Email is { } email)
            yield return new($"{name}: thư điện tử mới {email}", $"{name}: new email address {email}");

        if (change.Phone is "")
            yield return new($"{name}: bỏ số di động", $"{name}: no mobile number any more");
        else if (Dialled(change.Phone) is { } phone)
            yield return new($"{name}: số di động mới {phone}", $"{name}: new mobile number {phone}");
    }

    /// <summary>Null for an entry about something else.</summary>
    public static string? Sentence(AuditLogRow row, ViewContext context)
    {
        var name = row.PersonName;
        return (row.Act, row.Detail) switch
        {
            (EmailSet, null) => context.Say(
                $"Bỏ thư điện tử của đồng chí {name}.",
                $"Removed the email address of {name}."
            ),
            (EmailSet, var email) => context.Say(
                $"Ghi thư điện tử của đồng chí {name}: {email}.",
                $"Set the email address of {name} to {email}."
            ),
            (PhoneSet, null) => context.Say(
                $"Bỏ số di động của đồng chí {name}.",
                $"Removed the mobile number of {name}."
            ),
            (PhoneSet, var end) => context.Say(
                $"Ghi số di động của đồng chí {name}, số cuối {end}.",
                $"Set the mobile number of {name}, which ends in {end}."
            ),
            _ => null,
        };
    }
}
