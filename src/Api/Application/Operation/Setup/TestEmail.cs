using Procedures.Api.Application.Access;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Setup;

/// <param name="Answer">the mail server's reply, unchanged</param>
public sealed record MailTrialView(string Address, bool Sent, string Answer);

/// <summary>Sends a test email to the administrator's own address.</summary>
[Singleton]
public sealed class TestEmail(
    AccessMails mails,
    IMailTransport transport,
    AccountStore accounts,
    ContactCommands contacts
)
{
    public bool IsConfigured => transport.IsConfigured;

    public async Task<string?> AddressOfAsync(Viewer viewer) =>
        (await accounts.FindByPersonAsync(viewer.Person))?.Email;

    /// <param name="address">the viewer's own address, which is saved if it is new; null: use the stored address</param>
    public async Task<Result<MailTrialView>> SendAsync(Viewer viewer, string? address, Language language)
    {
        if (!IsConfigured)
            return new Refusal(
                "no-mail-server",
                "Chưa có máy chủ thư. Đề nghị đặt Smtp:Host trong cấu hình của máy chủ.",
                "No mail server is set up. Set Smtp:Host in the server configuration."
            );
        if (await accounts.FindByPersonAsync(viewer.Person) is not { } account)
            return Refusal.NotAllowed;
        var to = string.IsNullOrWhiteSpace(address) ? account.Email : address.Trim();
        if (!Mailbox.IsAddress(to))
            return Refusal.Invalid(
                "address",
                "Đề nghị nhập thư điện tử của đồng chí, ví dụ binh@tinhuy.example.",
                "Enter your email address, such as binh@tinhuy.example."
            );
        if (await contacts.SetAsync(viewer, new ContactChange(viewer.Person, to)) is { } refusal)
            return Refusal.ForField("address", refusal.Code, refusal.Sentence);
        var answer = await mails.SendTestAsync(to!, viewer.Name, language);
        return new MailTrialView(to!, answer.Verdict == MailVerdict.Accepted, answer.Answer);
    }
}
