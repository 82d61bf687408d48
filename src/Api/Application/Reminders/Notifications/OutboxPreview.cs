using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>An email as its reader would see it.</summary>
public sealed record RenderedMail(
    long Id,
    string To,
    string Name,
    Instant QueuedAt,
    string Subject,
    string Text,
    string Html
)
{
    public required Language Language { get; init; }
    public required MailContent Content { get; init; }
}

/// <summary>
/// Shows the emails of an installation without a mail server, where nobody would get them otherwise. With a server,
/// emails are private to their readers, and the administrator sees only envelopes.
/// </summary>
[Singleton]
public sealed class OutboxPreview(
    Outbox outbox,
    MailSourceStore mailSources,
    DigestStore digests,
    MailWriter writer,
    IMailTransport transport,
    IServiceProvider services,
    ILoggerFactory loggers
)
{
    /// <summary>Whether emails can be previewed.</summary>
    public bool IsAvailable => !transport.IsConfigured;

    /// <summary>Returns null if there is no such email, or the viewer may not see it.</summary>
    public async Task<RenderedMail?> FindAsync(
        ReadScope scope,
        long id,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (!IsAvailable || await outbox.FindAsync(scope, id, cancel) is not { } mail)
            return null;
        // a brief is stored in the language in which it was sent
        if (mail.Kind == MailKinds.Brief)
            language = Language.Vietnamese;
        var sources = await mailSources.SourcesAsync([mail], cancel);
        var summaries = await digests.SummariesAsync(MailWriter.CasesOf([mail]), cancel);
        if (writer.Write(mail, sources[id], summaries, language) is not { } content)
            return null;
        await using var rendering = services.CreateAsyncScope();
        await using var renderer = new MailRenderer(rendering.ServiceProvider, loggers);
        var (text, html) = await renderer.BodiesAsync(content);
        return new RenderedMail(mail.Id, mail.Address ?? "", mail.Name, mail.QueuedAt, content.ShortSubject, text, html)
        {
            Language = language,
            Content = renderer.WithFictionNote(content),
        };
    }
}
