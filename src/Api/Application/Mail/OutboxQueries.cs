using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Mail;

namespace Procedures.Api.Application.Mail;

/// <summary>A mail's envelope: to whom, about which case, what became of it. Never its text.</summary>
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
    string? Answer
);

public sealed class OutboxQueries(Outbox outbox)
{
    public async Task<Page<EnvelopeView>> EnvelopesAsync(Viewer viewer, string? state, string? cursor)
    {
        var page = await outbox.ListAsync(viewer.ForReads(), state, cursor);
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
                    mail.LastAnswer
                )),
            ],
            page.Next
        );
    }
}
