using Procedures.Api.Storage.Rules;
using Procedures.Mails;

namespace Procedures.Api.Application.Reminders.Mail;

internal static class MailTexts
{
    /// <summary>Returns the texts of an email that are valid on a day. The office's own texts override the shipped ones.</summary>
    public static MailWords Words(this ReferenceData referenceData, string mail, DateOnly on, Language language) =>
        new(
            referenceData.Shipped.Mails[mail],
            referenceData.Overrides.Find(MailKind.Kind, mail, on)?.Content,
            language
        );
}
