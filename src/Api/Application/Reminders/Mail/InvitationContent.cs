using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Mails;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>
/// An invitation to a meeting, or a notice that it is moved or cancelled. The attached calendar file updates the
/// recipient's calendar.
/// </summary>
internal static class InvitationContent
{
    public static MailContent Compose(
        InvitationMail invitation,
        MailContext context,
        IReadOnlyList<WaitingStep> openSteps
    )
    {
        var meeting = invitation.Called;
        var day = meeting.On.Describe(context.Language);
        var title = context.IsRestricted ? context.Say("Họp", "Meeting") : context.ProcedureName;
        var words = context.Words(MailKinds.Invitation);
        var agenda = AgendaOf(meeting, context, openSteps);
        return new MailContent
        {
            Language = context.Language,
            Subject = words.Format(SubjectKey(meeting), ("day", day), ("meeting", title)),
            Greeting = words.Format("greeting", ("name", context.Name)),
            Lead = Lead(meeting, words, day, title),
            Lines = [.. Lines(meeting, context)],
            Paragraphs = agenda.Length == 0 ? [] : [words.Format("agenda"), .. agenda],
            Footer = words.Format(IsCellMeeting(meeting, context) ? "footer" : "footerOfBody"),
            Calendar = new CalendarMeeting(
                context.Addresses.MessageId($"meeting.{context.Case.Id}.{meeting.Step}"),
                invitation.Sequence,
                invitation.SentAt,
                meeting.On,
                TypedTime.Read(meeting.Time),
                title,
                meeting.Place,
                agenda.Length == 0 ? null : string.Join('\n', agenda)
            )
            {
                IsCancelled = meeting.News == MeetingNews.CalledOff,
            },
        };
    }

    private static string[] AgendaOf(MeetingCalled called, MailContext context, IReadOnlyList<WaitingStep> openSteps) =>
        context.IsRestricted || called.News == MeetingNews.CalledOff
            ? []
            : PublicAgenda.Build(called, context.Case, openSteps, context.ReferenceData.Definitions, context.Language);

    private static bool IsCellMeeting(MeetingCalled called, MailContext context) =>
        context.Definition?.Nodes.GetValueOrDefault(called.Step) is not Meeting meeting
        || meeting is { Rows: null, Body.IsCell: true };

    private static string SubjectKey(MeetingCalled meeting) =>
        meeting.News switch
        {
            MeetingNews.Convened => meeting.Changed is null ? "subject" : "subjectChanged",
            MeetingNews.Postponed => "subjectPostponed",
            MeetingNews.CalledOff => "subjectOff",
        };

    private static string Lead(MeetingCalled meeting, MailWords words, string day, string title) =>
        meeting.News switch
        {
            MeetingNews.CalledOff => words.Format("leadOff", ("day", day), ("meeting", title)),
            MeetingNews.Postponed => words.Format("leadPostponed", ("day", day), ("meeting", title)),
            MeetingNews.Convened => words.Format(
                meeting.Time is null ? "lead" : "leadAt",
                ("day", day),
                ("time", meeting.Time),
                ("meeting", title)
            ),
        };

    private static IEnumerable<MailLine> Lines(MeetingCalled meeting, MailContext context)
    {
        yield return new(context.Say("Đơn vị", "Organisation"), context.Organisation);
        if (meeting is { Place: { } place, News: not MeetingNews.CalledOff })
            yield return new(context.Say("Nơi họp", "Venue"), place);
        if (meeting.Changed is { } changed)
            yield return new(context.Say("Thay đổi", "Changes"), changed.In(context.Language));
        if (meeting.Reason is { } reason && !context.IsRestricted)
            yield return new(context.Say("Lý do", "Reason"), reason);
    }
}
