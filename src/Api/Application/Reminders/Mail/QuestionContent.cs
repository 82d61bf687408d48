using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>
/// The email about a question or its answer. It contains neither text, because an administrator may read the outbox.
/// </summary>
internal static class QuestionContent
{
    public static MailContent Compose(QuestionMail mail, MailContext context)
    {
        if (context.IsRestricted)
            return RestrictedContent.Compose(context, due: null);
        var number = context.Case.Number;
        var news = mail.IsAnswer
            ? context.Say(
                $"Đồng chí {mail.From} đã trả lời về hồ sơ {number}",
                $"{mail.From} has replied to your question about case {number}"
            )
            : context.Say(
                $"Đồng chí {mail.From} hỏi về hồ sơ {number}",
                $"{mail.From} has a question about case {number}"
            );
        var button = mail.IsAnswer
            ? context.Say("Xem câu trả lời", "View the reply")
            : context.Say("Xem và trả lời", "View and reply");
        return new()
        {
            Language = context.Language,
            Subject = news,
            Greeting = context.Say($"Kính gửi đồng chí {context.Name},", $"Dear {context.Name},"),
            Lead = $"{news}.",
            Lines =
            [
                new(context.Say("Quy trình", "Procedure"), context.ProcedureName),
                new(context.Say("Đơn vị", "Organisation"), context.Organisation),
            ],
            Button = new(button, $"{context.Addresses.ToCase(context.Case.Id)}/talk"),
            Footer = context.Say("Nội dung chỉ xem được sau khi đăng nhập.", "Sign in to read the message."),
        };
    }
}
