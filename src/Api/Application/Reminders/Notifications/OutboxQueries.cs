using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>An email's envelope: its recipient, case and delivery status. It never includes the text.</summary>
public sealed record EnvelopeView(
    long Id,
    string Kind,
    string? Case,
    string? CaseNumber,
    string Name,
    string? Address,
    string State,
    int Attempts,
    DateTimeOffset QueuedAt,
    DateTimeOffset NextAt,
    DateTimeOffset? SentAt,
    string? Answer,
    int Person
);

/// <param name="Fault">why the mail server takes no email, in its own words; null when nothing is known to be wrong</param>
public sealed record MailServerView(bool Configured, string? Fault);

[Singleton]
public sealed class OutboxQueries(Outbox outbox, MailServerStore server, IMailTransport transport)
{
    public async Task<MailServerView> ServerAsync(Viewer viewer)
    {
        if (!transport.IsConfigured || !viewer.Administrator)
            return new(transport.IsConfigured, null);
        var state = await server.ReadAsync();
        // a fault beside an outbox that looks empty would reveal a restricted email
        var isShown = state.Fault is not null && await outbox.HasOrdinaryWaitingAsync();
        return new(Configured: true, isShown ? state.Fault : null);
    }

    public async Task<Page<EnvelopeView>> EnvelopesAsync(
        Viewer viewer,
        string? state,
        string? cursor,
        OutboxSearch search
    )
    {
        var checkedSearch = search with { Kind = OutboxWords.KnownKind(search.Kind) };
        var page = await outbox.ListAsync(
            viewer.ForReads(),
            OutboxWords.KnownState(state),
            cursor,
            search: checkedSearch
        );
        return new Page<EnvelopeView>(
            [
                .. page.Items.Select(mail => new EnvelopeView(
                    mail.Id,
                    mail.Kind,
                    mail.Case?.ToString(),
                    mail.CaseNumber,
                    mail.Name,
                    mail.Address,
                    mail.State,
                    mail.Attempts,
                    mail.QueuedAt.InVietnam,
                    mail.DueAt.InVietnam,
                    mail.SentAt?.InVietnam,
                    mail.LastAnswer,
                    mail.Person.Value
                )),
            ],
            page.Next
        );
    }
}
