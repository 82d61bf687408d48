using System.Text;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Gateway;
using Procedures.Api.Storage.Access.Users;

namespace Procedures.Api.Application.Access;

/// <summary>A person's new email address and phone number. Null keeps the present one, and an empty text removes it.</summary>
public sealed record ContactChange(PersonId Person, string? Email = null, string? Phone = null)
{
    public static string EmailPath(PersonId person) => $"email-{person}";

    public static string PhonePath(PersonId person) => $"phone-{person}";

    /// <summary>Also reads what people copy from an email program, such as "Bình &lt;binh@tinhuy.example&gt;;".</summary>
    /// <returns>null if it is not an address</returns>
    internal static string? ReadEmail(string typed)
    {
        var visible = string.Concat(typed.Where(letter => char.GetUnicodeCategory(letter) != UnicodeCategory.Format));
        var withoutName = visible[(visible.IndexOf('<', StringComparison.Ordinal) + 1)..];
        var address = withoutName
            .Replace("mailto:", "", StringComparison.OrdinalIgnoreCase)
            .Trim()
            .TrimEnd('>', ';', ',', '.');
        return Mailbox.IsAddress(address) ? address.Normalize(NormalizationForm.FormC) : null;
    }

    internal IEnumerable<(string Path, Text Sentence)> Faults()
    {
        if (!string.IsNullOrWhiteSpace(Email) && ReadEmail(Email) is null)
            yield return (EmailPath(Person), ContactWords.WrongEmail);
        if (!string.IsNullOrWhiteSpace(Phone) && PhoneNumbers.Read(Phone) is null)
            yield return (PhonePath(Person), ContactWords.WrongPhone);
    }

    /// <summary>Returns what differs from the stored values, in the form in which it is stored. Null if nothing does.</summary>
    internal ContactChange? DifferenceFrom(Contact stored)
    {
        var email = Email is null ? stored.Email : ReadEmail(Email);
        var phone = Phone is null ? stored.Phone : PhoneNumbers.Read(Phone);
        if (email == stored.Email && phone == stored.Phone)
            return null;
        return new(Person, email == stored.Email ? null : email ?? "", phone == stored.Phone ? null : phone ?? "");
    }

    /// <summary>Writes a checked change and its entries of the audit log.</summary>
    internal void WriteTo(UserChanges changes, string name)
    {
        if (Email is not null)
        {
            var email = Email.Length == 0 ? null : Email;
            changes.SetEmail(Person, email);
            changes.Log(UserAudit.EmailSet, new(Person, name, Detail: email));
        }
        if (Phone is not null)
        {
            var phone = Phone.Length == 0 ? null : Phone;
            changes.SetPhone(Person, phone);
            // Log only the last digits: a test copy keeps the audit log, and must not contain phone numbers.
            changes.Log(UserAudit.PhoneSet, new(Person, name, Detail: phone?[^3..]));
        }
    }
}
