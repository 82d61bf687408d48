using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Running;

namespace Procedures.Api.Storage.Operation.Systems;

/// <summary>
/// The messages that steps send to other systems. Retries are scheduled in real time, not by the clock of cases.
/// </summary>
[Singleton]
public sealed class WebhookOutbox(IDatabase database, CaseClock clock)
{
    private const string Columns = "case_id, number, connection, state, attempts, last_answer, queued_at";
    private const string ByMessageId = "case_id = $1:case and number = $2:int";
    private const string Undelivered = "state in ('queued', 'failed')";

    // No message is postponed for so long. One that is due later was written before the clock was set back.
    private const long MaxWaitMilliseconds = 65 * 60_000;

    private static readonly string ReceiverIsBusy = $"""
        select 1 from webhook_outbox
        where state = 'queued' and connection = $1 and last_answer = '{Webhook.Busy}'
          and due_at > $2 and due_at <= $2 + {MaxWaitMilliseconds}
        """;
    private const string ReceiverIsGone =
        $"select 1 from webhook_outbox where state = 'failed' and connection = $1 and last_answer = '{Webhook.Gone}'";

    private static readonly Statement Insert = new(
        "insert into webhook_outbox (case_id, number, entry, connection, queued_at, due_at, state, attempts) values ($1:case, $2:int, $3:int, $4:text, $5:long, $6:long, 'queued', 0)"
    );
    private static readonly Statement DropUndone = new(
        $"update webhook_outbox set state = 'dropped' where case_id = $1:case and entry >= $2:int and {Undelivered}"
    );
    private static readonly Statement Drop = new(
        $"update webhook_outbox set state = 'dropped' where {ByMessageId} and {Undelivered}"
    );
    private static readonly Statement Deliver = new(
        $"update webhook_outbox set state = 'delivered' where {ByMessageId}"
    );
    private static readonly Statement RecordFailure = new(
        $"update webhook_outbox set state = $3:text, last_answer = $4:text, due_at = $5:long where {ByMessageId} and state = 'queued'"
    );
    private static readonly Statement Renew = new(
        $"update webhook_outbox set due_at = $4:long where {ByMessageId} and state = 'queued' and due_at = $3:long"
    );
    private static readonly Statement Requeue = new(
        $"update webhook_outbox set state = 'queued', attempts = 0, last_answer = null, due_at = $3:long where {ByMessageId} and {Undelivered}"
    );
    private static readonly Statement ReadOfCase = new(
        $"select {Columns} from webhook_outbox where case_id = $1:case order by number"
    );
    private static readonly Statement ReadConnections = new(
        "select distinct connection from webhook_outbox where state = 'queued'"
    );
    private static readonly Statement ReadFailing = new(
        $"""
        select w.*
        from (select {Columns} from webhook_outbox where {Undelivered} and last_answer is not null) w
        join {CaseRows.ForAnybody} c on c.id = w.case_id
        order by w.state, w.queued_at, w.case_id, w.number limit $1:int
        """
    );

    private readonly Statement claim = new(
        $"""
        update webhook_outbox set due_at = $3:long, attempts = attempts + 1
        where (case_id, number) = (
          select case_id, number from webhook_outbox
          where state = 'queued' and connection = $1:text and (due_at <= $2:long or due_at > $2 + {MaxWaitMilliseconds})
            and not exists ({ReceiverIsBusy}) and not exists ({ReceiverIsGone})
          order by due_at, case_id, number limit 1{database.SkipLocked})
        returning {Columns}
        """
    );

    /// <summary>Returns the outbox calls to write in the same commit as an entry.</summary>
    /// <param name="undoneFrom">the first entry that this one undoes</param>
    internal static IEnumerable<Call> BuildCallsForEntry(
        CaseId @case,
        CaseEntry entry,
        int? undoneFrom,
        Instant realNow
    )
    {
        if (undoneFrom is { } first)
            yield return DropUndone.With(@case, first);
        foreach (var sent in entry.Events.OfKind<DataSent>())
            yield return Insert.With(@case, sent.Number, entry.Number, sent.Connection, entry.At, realNow);
    }

    public async Task<IReadOnlyList<string>> ConnectionsWaitingAsync(CancellationToken cancel) =>
        await database.ListAsync(ReadConnections.With(), row => row.Text(0), cancel);

    /// <summary>Claims the next due message, and counts the try. A receiver that is busy or gone gets none.</summary>
    public Task<Webhook?> ClaimAsync(string connection) =>
        database.RunAsync(
            async transaction =>
            {
                var now = clock.Real;
                var until = now + Lease.Length;
                var claimed = await transaction.ListAsync(claim.With(connection, now, until), row =>
                    Read(row) with
                    {
                        ClaimedUntil = until,
                    }
                );
                await transaction.CommitAsync([]);
                return claimed.FirstOrDefault();
            },
            alone: true
        );

    /// <summary>Renews the claim on a message, so that no other host sends it.</summary>
    public Lease<WebhookId> Hold(Webhook claimed) =>
        new(
            database,
            () => clock.Real,
            [claimed.Id],
            claimed.ClaimedUntil,
            (id, from, to) => Renew.With(id.Case, id.Number, from, to)
        );

    public Task MarkDeliveredAsync(WebhookId id) => database.WriteAsync([Deliver.With(id.Case, id.Number)]);

    public Task DropAsync(WebhookId id) => database.WriteAsync([BuildDropCall(id)]);

    /// <param name="retryAfter">null: it is not tried again until somebody asks</param>
    public Task RecordFailureAsync(WebhookId id, string answer, TimeSpan? retryAfter)
    {
        var state = retryAfter is null ? Webhook.Failed : Webhook.Queued;
        return database.WriteAsync([
            RecordFailure.With(id.Case, id.Number, state, answer, clock.Real + (retryAfter ?? TimeSpan.Zero)),
        ]);
    }

    public static Call BuildDropCall(WebhookId id) => Drop.With(id.Case, id.Number);

    public Call BuildRequeueCall(WebhookId id) => Requeue.With(id.Case, id.Number, clock.Real);

    /// <summary>Returns a case's messages. The caller has checked access to the case.</summary>
    public async Task<IReadOnlyList<Webhook>> ListForCaseAsync(CaseId id) =>
        await database.ListAsync(ReadOfCase.With(id), Read);

    /// <summary>The failed messages of ordinary cases, then those that are being tried again.</summary>
    public async Task<IReadOnlyList<Webhook>> FailingAsync(int limit) =>
        await database.ListAsync(ReadFailing.With(limit), Read);

    private static Webhook Read(Row row) =>
        new(new(row.Case(0), row.Int(1)), row.Text(2), row.Text(3), row.Int(4), row.TextOrNull(5), row.Instant(6));
}
