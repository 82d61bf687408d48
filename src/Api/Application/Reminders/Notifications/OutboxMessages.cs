using Microsoft.Extensions.Options;
using Procedures.Api.Application.Meetings;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Smtp;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Definitions;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>Builds the messages for the outbox's emails from the current state of their cases.</summary>
[Singleton]
public sealed class OutboxMessages(
    MailSourceStore mailSources,
    DigestStore digests,
    MorningStore mornings,
    MailWriter writer,
    MailLinks links,
    IOptions<SmtpOptions> options,
    IServiceProvider services,
    ILoggerFactory loggers
)
{
    // people without a known language read Vietnamese
    private const Language DefaultLanguage = Language.Vietnamese;

    private readonly SmtpOptions smtp = options.Value;
    private readonly ILogger<OutboxSender> log = loggers.CreateLogger<OutboxSender>();

    /// <summary>A result with neither a message nor a fault means that nothing in the email is true any more.</summary>
    internal async IAsyncEnumerable<(OutboxMail Mail, MailMessage? Message, string? Fault)> WriteAsync(
        ImmutableArray<OutboxMail> mails
    )
    {
        var sources = await mailSources.SourcesAsync(mails);
        var summaries = await digests.SummariesAsync(MailWriter.CasesOf(mails));
        var openTasks = await mornings.StillOpenAsync(MailWriter.TasksOf(mails));
        await using var scope = services.CreateAsyncScope();
        await using var renderer = new MailRenderer(scope.ServiceProvider, loggers);
        foreach (var mail in mails)
        {
            MailMessage? message = null;
            string? fault = null;
            try
            {
                (message, fault) = await WriteAsync(mail, sources[mail.Id], summaries, openTasks, renderer);
            }
#pragma warning disable CA1031 // one mail that cannot be written must not hold up the others; the outbox page shows what is wrong with it
            catch (Exception e) when (DatabaseFaults.IsDamage(e))
#pragma warning restore CA1031
            {
                log.LogError(e, "Email {Key} could not be created.", mail.Key);
                fault = $"Không lập được thư: {e.Message}";
            }
            yield return (mail, message, fault);
        }
    }

    private async Task<(MailMessage? Message, string? Fault)> WriteAsync(
        OutboxMail mail,
        MailSource source,
        IReadOnlyDictionary<CaseId, CaseSummary> summaries,
        HashSet<(PersonId, CaseId, int)> openTasks,
        MailRenderer renderer
    )
    {
        if (!Mailbox.IsAddress(mail.Address))
            return (null, $"“{mail.Address}” không phải là địa chỉ thư điện tử.");
        var content =
            mail.Kind == MailKinds.Password
                ? await writer.WritePasswordAsync(mail)
                : writer.Write(mail, source, summaries, DefaultLanguage, openTasks);
        var mayBeOutdated =
            mail.Kind is MailKinds.Morning or MailKinds.MovedWork or MailKinds.Password || mail.HasWaitedForAddress;
        if (content is null)
            return (null, mayBeOutdated ? null : "Hồ sơ của thư này không còn.");
        var recipient = new Mailbox(mail.Address!, mail.Name);
        var (text, html) = await renderer.BodiesAsync(content);
        var message = new MailMessage
        {
            MessageId = links.MessageIdOf(mail),
            References = mail.Case is { } thread && !mail.Class.IsNeedToKnow() ? [links.ThreadOf(thread)] : [],
            Date = mail.QueuedAt,
            From = smtp.Sender,
            To = [recipient],
            Subject = content.ShortSubject,
            TextBody = text,
            HtmlBody = html,
            Calendar = content.Calendar is { } meeting ? MeetingCalendar.Build(meeting, smtp.Sender, recipient) : null,
        };
        return (message, null);
    }
}
