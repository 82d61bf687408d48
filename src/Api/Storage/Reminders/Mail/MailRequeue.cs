using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>Puts emails that have failed back into the queue.</summary>
public static class MailRequeue
{
    private const string Queue =
        "update outbox set state = 'queued', attempts = 0, last_answer = null, due_at = $1:long";
    private const string Failed = "state in ('bounced', 'given-up')";

    // a wrong address may have been corrected since
    private static readonly string QueueOrdinary = $"""
        {Queue}, address = coalesce((select email from persons where persons.id = outbox.person and outbox.kind <> '{MailKinds.Message}'), address)
        where {Failed} and {ByClass.Unrestricted}
        """;

    private static readonly Statement ById = new($"{QueueOrdinary} and id = $2:long");
    private static readonly Statement Ordinary = new($"{QueueOrdinary} and due_at >= $2:long");
    private static readonly Statement Restricted = new(
        $"{Queue} where {Failed} and {ByClass.NeedToKnow} and due_at >= $2:long"
    );

    /// <summary>Queues one failed email again. A restricted email is treated like one that does not exist.</summary>
    public static Call BuildCallForOne(long id, Instant now) => ById.With(now, id);

    public static Call BuildCallForOrdinary(Instant since, Instant now) => Ordinary.With(now, since);

    /// <summary>Queues failed restricted emails again. They keep their addresses, so whoever resends them cannot redirect them.</summary>
    public static Call BuildCallForRestricted(Instant since, Instant now) => Restricted.With(now, since);
}
