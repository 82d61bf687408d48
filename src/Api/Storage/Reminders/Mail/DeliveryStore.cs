using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Running;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>The delivery status of a reminder or notice to one person.</summary>
/// <param name="State">its state in the outbox; once it is gathered, that of the morning email</param>
/// <param name="Reason">one of <see cref="MailReasons"/></param>
/// <param name="WrittenAt">when that email was written, in case time</param>
public sealed record MailDelivery(string State, string? Reason, Instant WrittenAt);

/// <summary>The deliveries of one case, to be looked up by the events that a reader may see.</summary>
public sealed class CaseDeliveries(CaseId @case)
{
    private readonly Dictionary<string, MailDelivery> reminders = [];
    private readonly Dictionary<(int Entry, PersonId Person), MailDelivery> notices = [];

    /// <summary>Returns null for an event that is no reminder or notice to this person.</summary>
    public MailDelivery? Find(CaseEntry entry, CaseEvent sent, PersonId to) =>
        sent is Reminded reminded
            ? reminders.GetValueOrDefault(ReminderKey.Create(@case, reminded, to))
            : notices.GetValueOrDefault((entry.Number, to));

    internal void AddReminder(string key, MailDelivery delivery) => reminders[key] = delivery;

    /// <summary>The notices of one entry to one person are sent together, so they share one status.</summary>
    internal void AddNotice(int entry, PersonId to, MailDelivery delivery) => notices.TryAdd((entry, to), delivery);
}

/// <summary>Reads the delivery status of a case's reminders and notices from the emails that contain them.</summary>
[Singleton]
public sealed class DeliveryStore(IDatabase database)
{
    private static readonly Statement ReadOfCase = new(
        $"""
        select o.kind, o.key, o.entry, o.person, coalesce(m.state, o.state),
            case when m.id is null then o.reason else m.reason end, coalesce(m.queued_at, o.queued_at)
        from outbox o left join outbox m on m.key = o.included_in and o.state = '{OutboxRow.Gathered}'
        where o.case_id = $1:case and o.entry is not null and o.kind in ('{MailKinds.Reminder}', '{MailKinds.Notice}')
        order by o.class, o.id
        """
    );

    /// <summary>The caller checks access to the case first.</summary>
    public async Task<CaseDeliveries> OfCaseAsync(CaseId @case)
    {
        var deliveries = new CaseDeliveries(@case);
        await database.ReadAsync(default, new Query(ReadOfCase.With(@case), Add));
        return deliveries;

        void Add(Row row)
        {
            var delivery = new MailDelivery(row.Text(4), row.TextOrNull(5), row.Instant(6));
            if (row.Text(0) == MailKinds.Reminder)
                deliveries.AddReminder(row.Text(1), delivery);
            else
                deliveries.AddNotice(row.Int(2), row.Person(3), delivery);
        }
    }
}
