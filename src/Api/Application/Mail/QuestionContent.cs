using Procedures.Api.Storage.Mail;

namespace Procedures.Api.Application.Mail;

/// <summary>The email about a question or its answer. It holds none of their words, because an administrator may read the outbox.</summary>
internal static class QuestionContent
{
    public static MailContent Of(QuestionMail mail, MailContext context)
    {
        if (context.IsRestricted)
            return RestrictedContent.Of(context, due: null);
        var number = context.Case.Number;
        var news = mail.IsAnswer
            ? context.Say(
                $"Đồng chí {mail.From} đã trả lời về hồ sơ {number}",
                $"{mail.From} answered about case {number}"
            )
            : context.Say($"Đồng chí {mail.From} hỏi về hồ sơ {number}", $"{mail.From} asks about case {number}");
        var button = mail.IsAnswer
            ? context.Say("Xem câu trả lời", "Read the answer")
            : context.Say("Xem và trả lời", "Read and answer");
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
            Button = new(button, $"{context.Addresses.OfCase(context.Case.Id)}/talk"),
            Footer = context.Say(
                "Nội dung chỉ xem được sau khi đăng nhập.",
                "The words can be read after signing in only."
            ),
        };
    }
}
