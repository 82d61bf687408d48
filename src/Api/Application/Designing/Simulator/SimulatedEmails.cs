using Procedures.Api.Application.Mail;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Projecting;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Simulator;

/// <summary>Writes the emails of a simulation as the outbox would write them on their day.</summary>
internal sealed class SimulatedEmails(
    SimulatedProvince province,
    ReferenceData office,
    MailAddresses addresses,
    Language language
)
{
    private readonly ReferenceData referenceData = new(
        0,
        province.Organisations,
        Calendars.Of(province.Calendar),
        province.Rules,
        province.Competence,
        DefinitionCatalogue.Empty,
        office.Province
    )
    {
        Shipped = office.Shipped,
        Overrides = office.Overrides,
    };

    /// <summary>One email for each recipient, who is named with their post.</summary>
    public IEnumerable<(string To, MailContent Content)> Of(SimulatedMail mail) =>
        mail.To.DistinctBy(to => to.Person).Select(to => (NameWithPost(to), Write(mail, to)));

    private MailContent Write(SimulatedMail mail, Recipient to)
    {
        var definition = mail.Case.Definition;
        var secrecy = Projection.ClassOf(mail.Of, mail.State.Class, definition);
        var about = new MailContext(
            mail.State,
            definition,
            referenceData,
            secrecy,
            to.Person,
            to.Name,
            mail.On,
            addresses,
            language
        );
        var isRestricted = mail.State.Class.IsNeedToKnow();
        return mail.Event switch
        {
            Reminded reminded => MorningPreview.Of(reminded, to, about),
            MeetingCalled called when isRestricted => RestrictedContent.Of(about, called.On),
            _ when isRestricted => RestrictedContent.Of(about, null),
            NoticeSent notice => NoticeContent.Of(
                new NoticeMail(notice.Step, to.As, notice.Subject, notice.Body),
                about
            ),
            MeetingCalled called => InvitationContent.Of(new InvitationMail(called, 0, mail.State.OpenedAt), about),
            _ => throw new InvalidOperationException($"{mail.Event.GetType().Name} does not send an email."),
        };
    }

    private string NameWithPost(Recipient to)
    {
        var tree = province.Organisations;
        if (tree.PostsOf(to.Person, province.Today).FirstOrDefault() is not { } post)
            return to.Name;
        return $"{to.Name} ({tree.Roles.LabelOf(post.Role).In(language)}, {tree.LabelOf(post.Organisation).In(language)})";
    }
}
