using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>One submission of a form of the portal.</summary>
/// <param name="Key">a hash of the account, the address and the values</param>
/// <param name="Page">a hash that tells this rendering of the form from every other</param>
/// <param name="OpenedAt">the real time of that rendering</param>
public sealed record FormSubmission(byte[] Key, string Page, Instant OpenedAt);

/// <summary>The result of a form's first submission.</summary>
/// <param name="Address">the address to which it redirected; null: it has not ended, or its answer was a page that is
/// shown only once</param>
public sealed record FirstSubmission(bool HasEnded, string? Address);

/// <summary>
/// Remembers the forms that were sent, for all hosts. They are rows of the table "idempotency" that belong to no case:
/// "body" holds the address, "answer" holds the page, and "entry" is 1 once the submission has ended.
/// </summary>
[Singleton]
public sealed class SentFormStore(IDatabase database, TimeProvider time)
{
    private static readonly CaseId NoCase = new(Guid.Empty);

    // A page that was opened after the earlier submission takes over its row, because its user wants to do the same
    // again.
    private static readonly Statement Begin = new(
        """
        insert into idempotency (request, body, case_id, entry, answer, at) values ($1:bytes, $2:bytes, $3:case, 0, $4:text, $5:long)
        on conflict (request) do update set entry = 0, answer = excluded.answer, at = excluded.at
        where idempotency.at <= $6:long and idempotency.answer <> excluded.answer
        """
    );
    private static readonly Statement End = new(
        "update idempotency set entry = 1, body = $3:bytes where request = $1:bytes and answer = $2:text"
    );
    private static readonly Statement Drop = new(
        "delete from idempotency where request = $1:bytes and answer = $2:text"
    );
    private static readonly Statement Read = new("select entry, body from idempotency where request = $1:bytes");

    /// <summary>False: the form repeats an earlier submission, and must not be processed.</summary>
    public async Task<bool> TryBeginAsync(FormSubmission form)
    {
        var now = Instant.From(time.GetUtcNow());
        var row = Begin.With(form.Key, Encrypted(address: null), NoCase, form.Page, now, form.OpenedAt);
        return await database.TryWriteAsync(row);
    }

    public Task EndAsync(FormSubmission form, string? address) =>
        database.WriteAsync([End.With(form.Key, form.Page, Encrypted(address))]);

    public Task ForgetAsync(FormSubmission form) => database.WriteAsync([Drop.With(form.Key, form.Page)]);

    /// <summary>Null: the first submission did nothing, and is forgotten.</summary>
    public Task<FirstSubmission?> FindAsync(FormSubmission form) => database.OneAsync(Read.With(form.Key), row =>
        {
            var hasEnded = row.Int(0) == 1;
            var address = hasEnded ? JsonSerializer.Deserialize<string>(row.DecryptedBytes(1)) : null;
            return new FirstSubmission(hasEnded, address);
        });

    private byte[] Encrypted(string? address) => database.Cipher.Encrypt(JsonSerializer.SerializeToUtf8Bytes(address));
}
