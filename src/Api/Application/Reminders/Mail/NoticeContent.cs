using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Mails;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>The email of a notice step. Its placeholders were filled in when the step ran.</summary>
internal static class NoticeContent
{
    private static readonly char[] LineEnds = ['\r', '\n'];

    public static MailContent Compose(NoticeMail notice, MailContext context) =>
        Compose(notice, context, context.Words(MailKinds.Notice));

    private static MailContent Compose(NoticeMail notice, MailContext context, MailWords words) =>
        context.IsRestricted
            ? ForRestrictedStep(context, words)
            : new()
            {
                Language = context.Language,
                // a merge field may contain text that somebody typed over several lines
                Subject = notice.Subject.In(context.Language).CollapseWhitespace(),
                Kind = context.NameOf(notice.Step),
                Greeting = words.Format("greeting", ("name", context.Name)),
                Lead = "",
                Lines =
                [
                    new(context.Say("Hồ sơ", "Case"), $"{context.Case.Number} · {context.ProcedureName}"),
                    new(context.Say("Về", "Subject"), context.CaseName),
                    new(context.Say("Đơn vị", "Organisation"), context.Organisation),
                ],
                Paragraphs =
                [
                    .. notice
                        .Body.In(context.Language)
                        .Split(LineEnds, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
                ],
                Button = context.Button(context.WorkItemFor(null)),
                Footer = words.Format("footer"),
            };

    private static MailContent ForRestrictedStep(MailContext context, MailWords words) =>
        new()
        {
            Language = context.Language,
            Subject = $"{context.Say("Thông báo về hồ sơ", "Notice about case")} {context.Case.Number}",
            Greeting = words.Format("greeting", ("name", context.Name)),
            Lead = context.Say(
                "Có thông báo mới trong hồ sơ này. Nội dung chỉ xem được sau khi đăng nhập.",
                "There is a new notice in this case. Sign in to read it."
            ),
            Lines = [new(context.Say("Hồ sơ", "Case"), context.Case.Number)],
            Button = context.Button(null),
            Footer = words.Format("footer"),
        };
}
