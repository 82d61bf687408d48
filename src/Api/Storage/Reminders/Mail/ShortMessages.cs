using Procedures.Api.Storage.Database;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>The whole content of a short message: how many things wait, and the earliest due date.</summary>
public sealed record ShortMessage(int Count, DateOnly? Due = null) : MailModel;

/// <summary>Rows of the outbox that go to the office's gateway for short messages. Each accompanies an email.</summary>
public static class ShortMessages
{
    private static readonly Statement OutdateEarlier = new(
        $"update outbox set state = 'outdated' where state = 'queued' and kind = '{MailKinds.Message}' and person = $1:int and class = $2:int"
    );

    private static readonly Statement Insert = new(
        $"""
        insert into outbox (key, kind, class, person, name, address, model, queued_at, due_at, attempts, state)
        select 'message/' || o.key, '{MailKinds.Message}', o.class, o.person, o.name, c.phone, $2:text, o.queued_at, o.due_at, 0, 'queued'
        from outbox o join mail_choices c on c.person = o.person
        where o.key = $1:text and c.phone is not null
        """
    );

    /// <summary>
    /// Returns the calls that queue a short message after the email's own row, in the same commit. It replaces a message that still waits. A
    /// person without a phone gets none.
    /// </summary>
    public static IEnumerable<Call> BuildQueueCalls(
        string mailKey,
        PersonId person,
        Confidentiality @class,
        int count,
        DateOnly? due = null
    ) => [OutdateEarlier.With(person, @class), Insert.With(mailKey, MailJson.Write(new ShortMessage(count, due)))];
}
