using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Simulator;

/// <summary>Writes the emails of a simulation as the outbox would write them on their day.</summary>
internal sealed class SimulatedEmails(
    SimulatedProvince province,
    ReferenceData officeData,
    MailLinks addresses,
    Language language
)
{
    private readonly ReferenceData simulatedData = new(
        Version: 0,
        province.Organisations,
        Calendars.From(province.Calendar),
        province.Rules,
        province.Competence,
        DefinitionCatalogue.Empty,
        officeData.Province
    )
    {
        Shipped = officeData.Shipped,
        Overrides = officeData.Overrides,
    };

    /// <summary>One email for each recipient, who is named with their post.</summary>
    public IEnumerable<(string To, MailContent Content)> List(SimulatedMail mail) =>
        mail
            .To.DistinctBy(recipient => recipient.Person)
            .Select(recipient => (NameWithPost(recipient), Write(mail, recipient)));

    private MailContent Write(SimulatedMail mail, Recipient recipient)
    {
        var definition = mail.Case.Definition;
        var stepOrSpan = mail.Of;
        var secrecy = Projection.ClassOf(stepOrSpan, mail.State.Class, definition);
        var mailContext = new MailContext(
            mail.State,
            definition,
            simulatedData,
            secrecy,
            recipient.Person,
            recipient.Name,
            mail.On,
            addresses,
            language
        );
        var isRestricted = mail.State.Class.IsNeedToKnow();
        return mail.Event switch
        {
            Reminded reminded => MorningPreview.Compose(reminded, recipient, mailContext),
            MeetingCalled called when isRestricted => RestrictedContent.Compose(mailContext, called.On),
            _ when isRestricted => RestrictedContent.Compose(mailContext, null),
            NoticeSent notice => NoticeContent.Compose(
                new NoticeMail(notice.Step, recipient.As, notice.Subject, notice.Body),
                mailContext
            ),
            MeetingCalled called => InvitationContent.Compose(
                new InvitationMail(called, Sequence: 0, mail.State.OpenedAt),
                mailContext,
                openSteps: []
            ),
            _ => throw new InvalidOperationException($"{mail.Event.GetType().Name} does not send an email."),
        };
    }

    private string NameWithPost(Recipient recipient)
    {
        var tree = province.Organisations;
        if (tree.PostsOf(recipient.Person, province.Today).FirstOrDefault() is not { } post)
            return recipient.Name;
        return $"{recipient.Name} ({tree.Roles.LabelOf(post.Role).In(language)}, {tree.LabelOf(post.Organisation).In(language)})";
    }
}
