using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>
/// Updates the outbox after an action has changed email addresses, in the transaction of that action.
/// </summary>
public static class NewAddresses
{
    /// <summary>The note on an email that has waited for its address.</summary>
    public const string WaitedForAddressNote = "Đã bổ sung địa chỉ thư";

    /// <summary>
    /// Follow-ups, campaign emails and notices that have waited for an address longer than this are not sent.
    /// </summary>
    public const int RecentDays = 7;

    private const string PresentAddress = "(select email from persons where persons.id = outbox.person)";

    private const string RequestWaits = $"""
        exists (select 1 from access_requests r where r.answered_at is null
            and outbox.key = '{MailKinds.AccessRequest}/' || r.number || '/waiting/' || outbox.person)
        """;

    private const string QuestionWaits = """
        exists (select 1 from waiting_questions q where q.case_id = outbox.case_id and q.asked_at <= outbox.queued_at
            and outbox.person = case when q.answered then q.asker else q.colleague end)
        """;

    // the sender drops it if the day of the meeting has passed
    private const string IsLatestInvitation = $"""
        exists (select 1 from {CaseRows.ForSystem} c where c.id = outbox.case_id and c.status = 'running')
        and not exists (select 1 from outbox later where later.case_id = outbox.case_id and later.id > outbox.id
            and later.person = outbox.person and later.kind = outbox.kind)
        """;

    // Reminders are not sent late, because the next morning email lists all open work.
    private static readonly Statement FillAddresses = new(
        $"""
        update outbox set address = {PresentAddress}, reason = '{MailReasons.NoAddress}', state = case
            when {ByClass.NeedToKnow} then 'outdated'
            when kind = '{MailKinds.AccessRequest}' and {RequestWaits} then 'queued'
            when kind = '{MailKinds.Question}' and {QuestionWaits} then 'queued'
            when kind = '{MailKinds.Invitation}' and {IsLatestInvitation} then 'queued'
            when kind in ('{MailKinds.FollowUp}', '{MailKinds.Campaign}') and queued_at >= $1:long then 'queued'
            when kind = '{MailKinds.Notice}' and queued_at >= $1 then 'gathering'
            else 'outdated' end
        where state = 'no-address' and {PresentAddress} is not null
        returning id, kind, state
        """
    );

    private static readonly Statement SendNow = new(
        "update outbox set queued_at = $2:long, due_at = $3:long, last_answer = $4:text where id = $1:long"
    );

    private static readonly Statement FreeKey = new("update outbox set key = key || '/' || id where id = $1:long");

    // A password was approved for one address. Sending it again must not take it to another.
    private static readonly Statement DropPasswords = new(
        $"""
        update outbox set state = 'outdated'
        where key in (select '{MailKinds.Password}/' || stamp from accounts where one_time)
        and state in ('queued', 'bounced', 'given-up') and address <> coalesce({PresentAddress}, '')
        """
    );

    internal static async Task UpdateOutboxAsync(ITransaction transaction, CaseClock clock)
    {
        var since = clock.Now + TimeSpan.FromDays(-RecentDays);
        var addressed = await transaction.ListAsync(FillAddresses.With(since), row =>
            (Id: row.Long(0), Kind: row.Text(1), State: row.Text(2))
        );
        List<Call> calls = [DropPasswords.With()];
        foreach (var mail in addressed)
        {
            if (mail.State == "queued")
                calls.Add(SendNow.With(mail.Id, clock.Now, clock.Real, WaitedForAddressNote));
            // the next run of the health checks writes a new email about those that are still bad
            if (mail.Kind == MailKinds.Health)
                calls.AddRange(FreeKey.With(mail.Id), ReportedChecks.BuildSaveCall([]));
        }
        await transaction.WriteAsync(calls);
    }
}
