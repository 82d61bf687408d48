using Procedures.Api.Storage.Mail;
using Procedures.Mails;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Mail;

/// <summary>
/// An invitation to a meeting, or a notice that it is moved or cancelled. The calendar file tells the recipient's calendar the same.
/// </summary>
internal static class InvitationContent
{
    public static MailContent Of(InvitationMail invitation, MailSubject about)
    {
        var called = invitation.Called;
        var day = called.On.InWords(about.Language);
        var title = about.IsHidden ? about.Say("Họp", "Meeting") : about.ProcedureName;
        var words = about.Words(MailKinds.Invitation);
        return new MailContent
        {
            Language = about.Language,
            Subject = called.News switch
            {
                MeetingNews.Convened when called.Changed is null => words.Say(
                    "subject",
                    ("day", day),
                    ("meeting", title)
                ),
                MeetingNews.Convened => words.Say("subjectChanged", ("day", day), ("meeting", title)),
                MeetingNews.Postponed => words.Say("subjectPostponed", ("day", day), ("meeting", title)),
                MeetingNews.CalledOff => words.Say("subjectOff", ("day", day), ("meeting", title)),
            },
            Greeting = words.Say("greeting", ("name", about.Name)),
            Lead = Lead(called, words, day, title),
            Lines = [.. Lines(called, about)],
            Paragraphs =
                called.Agenda is { } agenda && !about.IsHidden && called.News != MeetingNews.CalledOff
                    ?
                    [
                        words.Say("agenda"),
                        .. agenda.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
                    ]
                    : [],
            Footer = words.Say("footer"),
            Calendar = new CalendarMeeting(
                about.Addresses.MessageId($"meeting.{about.Case.Id}.{called.Step}"),
                invitation.Sequence,
                invitation.SentAt,
                called.On,
                TypedTime.Read(called.Time),
                title,
                called.Place,
                about.IsHidden ? null : called.Agenda
            )
            {
                IsCancelled = called.News == MeetingNews.CalledOff,
            },
        };
    }

    private static string Lead(MeetingCalled called, MailWords words, string day, string title) =>
        called.News switch
        {
            MeetingNews.CalledOff => words.Say("leadOff", ("day", day), ("meeting", title)),
            MeetingNews.Postponed => words.Say("leadPostponed", ("day", day), ("meeting", title)),
            MeetingNews.Convened => words.Say(
                called.Time is null ? "lead" : "leadAt",
                ("day", day),
                ("time", called.Time),
                ("meeting", title)
            ),
        };

    private static IEnumerable<MailLine> Lines(MeetingCalled called, MailSubject about)
    {
        yield return new(about.Say("Đơn vị", "Organisation"), about.Organisation);
        if (called is { Place: { } place, News: not MeetingNews.CalledOff })
            yield return new(about.Say("Nơi họp", "Place"), place);
        if (called.Changed is { } changed)
            yield return new(about.Say("Thay đổi", "Changed"), changed.In(about.Language));
        if (called.Reason is { } reason && !about.IsHidden)
            yield return new(about.Say("Lý do", "Reason"), reason);
    }
}
