using Procedures.Api.Storage.Rules;
using Procedures.Mails;

namespace Procedures.Api.Application.Mail;

internal static class MailTexts
{
    /// <summary>The texts of a mail as they stand on a day: the office's own over those that come with the program.</summary>
    public static MailWords Words(this ReferenceData referenceData, string mail, DateOnly on, Language language) =>
        new(referenceData.Shipped.Mails[mail], referenceData.Own.At(MailKind.Kind, mail, on)?.Content, language);
}
