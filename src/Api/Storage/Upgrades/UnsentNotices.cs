using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Storage.Upgrades;

/// <summary>
/// Up to data format 19, a notice did not name the morning email that included it. The next morning replaces an unsent email, and takes
/// over only the notices that name it.
/// </summary>
internal static class UnsentNotices
{
    private static readonly Statement ReadUnsent = new(
        $"select {Outbox.Columns} from outbox where state = 'queued' and kind in ('morning', 'brief') and model is not null"
    );
    private static readonly Statement LinkNewest = new(
        """
        update outbox set included_in = $1:text where id in (
            select id from outbox
            where case_id = $2:case and person = $3:int and kind = 'notice' and state = 'gathered' and included_in is null and id < $4:long
            order by id desc limit $5:int)
        """
    );

    public static async Task LinkAsync(ITransaction transaction)
    {
        var unsent = new List<OutboxMail>();
        await transaction.ReadAsync([new Query(ReadUnsent.With(), row => unsent.Add(Outbox.Read(row)))]);
        foreach (var mail in unsent)
        foreach (var (@case, count) in UnlinkedNoticesIn(mail).CountBy(notice => notice.Case))
            await transaction.WriteAsync([LinkNewest.With(mail.Key, @case, mail.Person, mail.Id, count)]);
    }

    private static IEnumerable<MorningNotice> UnlinkedNoticesIn(OutboxMail mail)
    {
        try
        {
            var morning = (MorningMail)MailJson.Read(mail.Kind, mail.Model!)!;
            return morning.Notices.Where(notice => notice is { Passing: false, At: null });
        }
        catch (JsonException)
        {
            // a damaged email must not stop the start; the sender sets it aside
            return [];
        }
    }
}
