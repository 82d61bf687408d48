using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>An email that is to be sent now.</summary>
/// <param name="Entry">the case's entry that holds the email's content</param>
/// <param name="Model">JSON whose type depends on <paramref name="Kind"/>, when no entry holds the content</param>
/// <param name="MessageId">the id of an earlier try, which a retry keeps</param>
public sealed record OutboxMail(
    long Id,
    string Key,
    string Kind,
    CaseId? Case,
    Confidentiality Class,
    PersonId Person,
    string Name,
    string? Address,
    int? Entry,
    string? Model,
    Instant QueuedAt,
    int Attempts,
    string? MessageId,
    string State,
    string? LastAnswer
)
{
    public bool HasWaitedForAddress => LastAnswer == NewAddresses.WaitedForAddressNote;

    /// <summary>When its first claim ends.</summary>
    internal Instant ClaimedUntil { get; init; }
}

/// <summary>The envelope of an email, for an administrator: receiver, times and result, but no content.</summary>
public sealed record OutboxEnvelope(
    long Id,
    string Kind,
    CaseId? Case,
    string? CaseNumber,
    string Name,
    string? Address,
    string State,
    int Attempts,
    Instant QueuedAt,
    Instant DueAt,
    Instant? SentAt,
    string? LastAnswer,
    PersonId Person
);

/// <param name="Receiver">parts of a name, or a whole address</param>
public sealed record OutboxSearch(string? Receiver, string? Kind, DateOnly? Day);

public sealed record OutboxListing(ImmutableArray<OutboxEnvelope> Items, string? Next);

/// <summary>The queue of emails that steps caused. The times of tries and of sending are real time.</summary>
[Singleton]
public sealed class Outbox(IDatabase database, TimeProvider time)
{
    private static readonly Statement ReadWritten = new(
        "select 1 from outbox where key = $1:text or key = $2:text limit 1"
    );
    private static readonly Statement ReadModel = new("select model from outbox where key = $1:text");
    private static readonly Statement CountWaiting = new("select count(*) from outbox where state = 'queued'");

    // No email is postponed for so long. One that is due later was written before the clock was set back.
    private const long MaxWaitMilliseconds = 65 * 60_000;

    // Emails that somebody is waiting for are sent first, and summaries last.
    private const string Urgency = $"""
        case when kind in ('{MailKinds.Invitation}', '{MailKinds.AccessRequest}', '{MailKinds.FollowUp}', '{MailKinds.Question}', '{MailKinds.MovedWork}') then 0
             when kind in ('{MailKinds.Reminder}', '{MailKinds.Restricted}', '{MailKinds.Morning}') then 1
             when kind in ('{MailKinds.Digest}', '{MailKinds.CampaignWeek}') then 3
             else 2 end
        """;

    // Invitations, notices and news of the account itself are meant for the person, with or without an account.
    private const string IsForDisabledAccount = $"""
        case when kind not in ('{MailKinds.Invitation}', '{MailKinds.Notice}', '{MailKinds.AccessRequest}', '{MailKinds.Password}')
            and exists (select 1 from accounts a where a.person = outbox.person and not a.enabled) then 1 else 0 end
        """;

    /// <summary>An email that is not sent yet uses the name that the register has now.</summary>
    private const string RecipientName =
        "coalesce((select p.name from persons p where p.id = outbox.person and outbox.state in ('queued', 'gathering')), name)";

    internal const string Columns =
        $"id, key, kind, case_id, class, person, {RecipientName}, address, entry, model, queued_at, attempts, message_id, state, last_answer";

    private static readonly Statement Accepted = new(
        "update outbox set state = 'accepted', message_id = $2:text, last_answer = $3:text, sent_at = $4:long where id = $1:long"
    );
    private static readonly Statement Retry = new(
        "update outbox set due_at = $4:long, message_id = $2:text, last_answer = $3:text, attempts = attempts - $5:int where id = $1:long and state = 'queued'"
    );
    private static readonly Statement Release = new(
        "update outbox set due_at = $2:long, last_answer = coalesce(last_answer, $3:text), attempts = attempts - 1 where id = $1:long and state = 'queued' and due_at = $4:long"
    );
    private static readonly Statement Renew = new(
        "update outbox set due_at = $3:long where id = $1:long and state = 'queued' and due_at = $2:long"
    );
    private static readonly Statement AnyOrdinaryWaiting = new(
        $"select 1 from outbox where state = 'queued' and kind <> '{MailKinds.Message}' and {ByClass.Unrestricted} limit 1"
    );
    private static readonly Statement End = new(
        "update outbox set state = $2:text, last_answer = $3:text where id = $1:long and state = 'queued'"
    );
    private static readonly Statement MarkNotConfigured = new(
        $"update outbox set state = 'not-configured' where state = 'queued' and kind <> '{MailKinds.Message}'"
    );
    private static readonly Statement ById = new($"select {Columns} from outbox where id = $1:long");
    private static readonly Statement Put = new(
        """
        insert into outbox (key, kind, case_id, class, person, name, address, model, queued_at, due_at, attempts, state)
        select $1:text, $2:text, $3:case, $4:int, $5:int, $6:text, p.email, $7:text, $8:long, $9:long, 0, case when p.email is null then 'no-address' else 'queued' end
        from (select 1) one left join persons p on p.id = $5 where true on conflict (key) do nothing
        """
    );

    // With open ranges, PostgreSQL reads the whole table. Without the state beside each range, SQLite reads the whole queue.
    private readonly Statement claim = new(
        $"""
        update outbox set due_at = $2:long, attempts = attempts + 1 where id in (
            select id from outbox
            where (state = 'queued' and due_at between {-long.MaxValue} and $1:long
                    or state = 'queued' and due_at between $1 + {MaxWaitMilliseconds} + 1 and {long.MaxValue})
                and (kind = '{MailKinds.Message}') = $4:flag
            order by {Urgency}, due_at, id limit $3:int{database.SkipLocked})
        returning {Columns}, {Urgency}, {IsForDisabledAccount}
        """
    );

    private Instant Now => Instant.From(time.GetUtcNow());

    /// <summary>
    /// Claims the due emails, the most urgent first. Unless <see cref="Hold"/> keeps them, they are due again in half a minute.
    /// The try is counted before it is made, so an email that crashes hosts is not tried for ever.
    /// An email about the work of an account that has been disabled since is dropped.
    /// </summary>
    /// <param name="shortMessages">short messages, not emails</param>
    public async Task<ImmutableArray<OutboxMail>> ClaimAsync(
        int limit,
        bool shortMessages = false,
        CancellationToken cancel = default
    )
    {
        var now = Now;
        var until = now + Lease.Length;
        var mails = await database.WriteReturningAsync(
            claim.With(now, until, limit, shortMessages),
            row => (Mail: Read(row) with { ClaimedUntil = until }, Urgency: row.Int(15), IsDropped: row.Int(16) == 1),
            cancel
        );
        var kept = mails.Where(claimed => !claimed.IsDropped).OrderBy(claimed => (claimed.Urgency, claimed.Mail.Id));
        var dropped = mails.Where(claimed => claimed.IsDropped).ToArray();
        if (dropped.Length > 0)
            await database.WriteAsync(
                [.. dropped.Select(claimed => End.With(claimed.Mail.Id, OutboxRow.Outdated, null))],
                cancel
            );

        // to the sender, an empty answer means that nothing more is due
        return dropped.Length > 0 && !kept.Any()
            ? await ClaimAsync(limit, shortMessages, cancel)
            : [.. kept.Select(claimed => claimed.Mail)];
    }

    /// <summary>Renews the claim on these emails, so that no other host sends them.</summary>
    public Lease<long> Hold(ImmutableArray<OutboxMail> claimed) =>
        new(
            database,
            () => Now,
            claimed.Select(mail => mail.Id),
            claimed[0].ClaimedUntil,
            (id, from, to) => Renew.With(id, from, to)
        );

    /// <summary>Records that the server has accepted the email.</summary>
    public Task MarkAcceptedAsync(long id, string messageId, string answer, CancellationToken cancel = default)
    {
        StorageMetrics.MailSent();
        return database.WriteAsync([Accepted.With(id, messageId, Truncate(answer), Now)], cancel);
    }

    /// <summary>Postpones the email to a later try.</summary>
    /// <param name="countsAsTry">false if the delay has nothing to do with this email itself, so no try is counted</param>
    public Task RetryAsync(
        long id,
        string messageId,
        string answer,
        Instant nextAt,
        bool countsAsTry = true,
        CancellationToken cancel = default
    )
    {
        if (countsAsTry)
            StorageMetrics.MailPostponed();
        return database.WriteAsync([Retry.With(id, messageId, Truncate(answer), nextAt, countsAsTry ? 0 : 1)], cancel);
    }

    /// <summary>Ends a lease, and releases its emails that were not offered to the server. No try is counted.</summary>
    /// <param name="answer">the answer to store for emails that have none yet</param>
    public async Task ReleaseAsync(IEnumerable<OutboxMail> mails, Lease<long> lease, string? answer)
    {
        await lease.DisposeAsync();
        var now = Now;
        var stillClaimed = mails.Where(mail => lease.HasKept(mail.Id));
        await database.WriteAsync([
            .. stillClaimed.Select(mail => Release.With(mail.Id, now, Truncate(answer), lease.Until)),
        ]);
    }

    /// <summary>Records that the server has rejected the email permanently.</summary>
    public Task MarkBouncedAsync(long id, string answer, CancellationToken cancel = default)
    {
        StorageMetrics.MailFailed();
        return database.WriteAsync([End.With(id, OutboxRow.Bounced, Truncate(answer))], cancel);
    }

    /// <summary>Records that the email's content is out of date, so it is not sent.</summary>
    public Task MarkOutdatedAsync(long id, CancellationToken cancel = default) =>
        database.WriteAsync([End.With(id, OutboxRow.Outdated, null)], cancel);

    /// <summary>Gives up on an email that has been tried long enough.</summary>
    public Task GiveUpAsync(long id, string answer, CancellationToken cancel = default)
    {
        StorageMetrics.MailFailed();
        return database.WriteAsync([End.With(id, OutboxRow.GivenUp, Truncate(answer))], cancel);
    }

    /// <summary>Keeps the waiting emails readable on the outbox page, when there is no mail server. Returns their count.</summary>
    public async Task<int> MarkNotConfiguredAsync(CancellationToken cancel = default) =>
        (await database.WriteAsync([MarkNotConfigured.With()], cancel))[0];

    /// <summary>
    /// Returns the call that queues an email about no case, for the commit of the action that causes it.
    /// </summary>
    public Call BuildQueueCall(
        string key,
        string kind,
        PersonId person,
        string name,
        MailModel content,
        Instant queuedAt
    ) => Put.With(key, kind, null, Confidentiality.B, person, name, MailJson.Write(content), queuedAt, Now);

    /// <summary>Queues an email that no step causes (a digest). The same key is queued only once.</summary>
    /// <returns>false when it was queued before</returns>
    public async Task<bool> QueueAsync(
        string key,
        string kind,
        CaseId? @case,
        Confidentiality @class,
        PersonId person,
        string name,
        string model,
        Instant queuedAt,
        CancellationToken cancel = default
    ) => await database.TryWriteAsync(Put.With(key, kind, @case, @class, person, name, model, queuedAt, Now), cancel);

    /// <summary>
    /// Lists envelopes, the newest first, for administrators only. Emails of restricted cases and steps are left out.
    /// </summary>
    public async Task<OutboxListing> ListAsync(
        ReadScope scope,
        string? state = null,
        string? cursor = null,
        int size = 50,
        OutboxSearch? search = null,
        CancellationToken cancel = default
    )
    {
        if (!scope.Administrator)
            return new([], null);
        await using var db = database.Open();
        // only the number of a case is read, and only for an email that is listed
        var cases = db.CasesVisibleTo(ReadScope.ForSystem);
        var rows = db.Outbox.Where(row => row.Class < NeedToKnow.LowestRestrictedClass || scope.IsSystem);
        if (state is not null)
            rows = rows.Where(row => row.State == state);
        if (search?.Kind is { } kind)
            rows = rows.Where(row => row.Kind == kind);
        if (search?.Day is { } day)
        {
            var start = Instant.StartOf(day);
            var end = start + TimeSpan.FromDays(1);
            rows = rows.Where(row => row.QueuedAt >= start && row.QueuedAt < end);
        }
        if (search?.Receiver is { } words)
        {
            var named = db.Persons.Matching(words, row => row.Search).Select(row => row.Id);
            rows = rows.Where(row => named.Contains(row.Person) || row.Address == words);
        }
        if (Cursor.Read(cursor, 1) is [var last] && long.TryParse(last, out var before))
            rows = rows.Where(row => row.Id < before);
        size = Cursor.ClampSize(size);
        var page = await rows.OrderByDescending(row => row.Id)
            .Take(size + 1)
            .Select(row => new OutboxEnvelope(
                row.Id,
                row.Kind,
                row.CaseId,
                cases.Where(@case => @case.Id == row.CaseId).Select(@case => @case.Number).FirstOrDefault(),
                row.Name,
                row.Address,
                row.State,
                row.Attempts,
                row.QueuedAt,
                row.DueAt,
                row.SentAt,
                row.LastAnswer,
                row.Person
            ))
            .ToListAsync(cancel);
        return new([.. page.Take(size)], page.Count > size ? Cursor.Write(page[size - 1].Id) : null);
    }

    /// <summary>
    /// Returns an email with its content, for an administrator of an installation without a mail server. Null for a
    /// restricted email.
    /// </summary>
    public async Task<OutboxMail?> FindAsync(ReadScope scope, long id, CancellationToken cancel = default)
    {
        if (!scope.Administrator)
            return null;
        var mail = await database.OneAsync<OutboxMail?>(ById.With(id), Read, cancel);
        return mail?.Class.IsNeedToKnow() == true && !scope.IsSystem ? null : mail;
    }

    private static string? Truncate(string? answer) => answer is { Length: > 500 } ? answer[..500] : answer;

    internal static OutboxMail Read(Row row) =>
        new(
            row.Long(0),
            row.Text(1),
            row.Text(2),
            row.CaseOrNull(3),
            (Confidentiality)row.Int(4),
            row.Person(5),
            row.Text(6),
            row.TextOrNull(7),
            row.IntOrNull(8),
            row.DecryptedTextOrNull(9),
            row.Instant(10),
            row.Int(11),
            row.TextOrNull(12),
            row.Text(13),
            row.TextOrNull(14)
        );

    /// <summary>Whether an email with one of these keys was ever queued.</summary>
    public Task<bool> HasEitherAsync(string key, string otherKey, CancellationToken cancel) =>
        database.AnyAsync(ReadWritten.With(key, otherKey), cancel);

    /// <summary>What the email with this key is about, as JSON; null when there is none.</summary>
    public async Task<string?> ModelAsync(string key, CancellationToken cancel) =>
        (await database.ListAsync(ReadModel.With(key), row => row.DecryptedTextOrNull(0), cancel)).FirstOrDefault();

    /// <summary>Checks whether an unrestricted email is queued. An administrator may know only of those.</summary>
    public Task<bool> HasOrdinaryWaitingAsync() => database.AnyAsync(AnyOrdinaryWaiting.With(), default);

    public Task<long> CountWaitingAsync() => database.SingleAsync(CountWaiting.With(), row => row.Long(0));
}
