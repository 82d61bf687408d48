using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Access;

/// <summary>A kind of entry. The application declares each one together with its sentence.</summary>
public interface IAuditAct
{
    /// <summary>The stored name. It must never change.</summary>
    string Code { get; }
}

/// <summary>The content of an entry of the audit log.</summary>
/// <param name="Person">0: it is about no single person</param>
/// <param name="First">the day from which the change is valid</param>
/// <param name="Detail">what changed, in words: "Ngày sinh: 1961 → 25/09/1961"</param>
/// <param name="People">for an exported list: how many people it names</param>
public sealed record AuditLogEntry(
    PersonId Person = default,
    string PersonName = "",
    string? UserName = null,
    string? Role = null,
    OrganisationId? Organisation = null,
    DateOnly? First = null,
    DateOnly? Last = null,
    string? Other = null,
    string? Reason = null,
    string? Detail = null,
    int? People = null
);

/// <summary>
/// The audit log of acts on accounts, posts and the register. An entry is written in the commit of its act. Taking its number is a lock
/// that orders such acts across all hosts. Each act sees what the one before it wrote, and numbers have no gaps.
/// </summary>
public static class AuditLog
{
    internal static readonly ChainedLog Chain = new(
        "administration_acts",
        counter: "administration",
        ("number", Int),
        ("at", Long),
        ("acted_by", Int),
        ("acted_by_name", Str),
        ("act", Str),
        ("person", Int),
        ("person_name", Str),
        ("user_name", Str),
        ("role", Str),
        ("organisation", Int),
        ("first_day", Day),
        ("last_day", Day),
        ("other_name", Str),
        ("reason", Str),
        ("detail", Str),
        ("route", Str),
        ("key", Str),
        ("body_hash", Str),
        ("people", Int)
    )
    {
        Encrypted = ["reason", "detail"],
    };
    private static readonly Statement ReadKey = new(
        "select body_hash, person, organisation from administration_acts where acted_by = $1:int and route = $2:text and key = $3:text"
    );

    /// <summary>Makes other acts wait until this transaction ends. Call it before reading what the act depends on.</summary>
    /// <returns>the number that the next entry will get</returns>
    public static Task<int> LockAsync(ITransaction transaction) => Chain.TakeNumbersAsync(transaction, 0);

    /// <summary>Takes the lock, numbers the entries and returns their rows for the commit. The transaction must run alone.</summary>
    /// <param name="by">null: the server itself</param>
    /// <param name="idempotency">is stored with the first entry</param>
    public static async Task<Call[]> BuildAddCallsAsync(
        ITransaction transaction,
        Instant at,
        PersonId? by,
        string byName,
        IReadOnlyList<(IAuditAct Act, AuditLogEntry Entry)> entries,
        Idempotency? idempotency = null
    )
    {
        var first = await Chain.TakeNumbersAsync(transaction, entries.Count);
        return
        [
            .. entries.Select(
                (added, index) => BuildEntryCall(first + index, added.Act, added.Entry, index == 0 ? idempotency : null)
            ),
        ];

        Call BuildEntryCall(int number, IAuditAct act, AuditLogEntry entry, Idempotency? request) =>
            Chain.BuildAddCall(
                number,
                at,
                by,
                byName,
                act.Code,
                entry.Person,
                entry.PersonName,
                entry.UserName,
                entry.Role,
                entry.Organisation,
                entry.First,
                entry.Last,
                entry.Other,
                entry.Reason,
                entry.Detail,
                request?.Route,
                request?.Key,
                request?.BodyHash,
                entry.People
            );
    }

    public static async Task<Call> BuildAddCallsAsync(
        ITransaction transaction,
        Instant at,
        PersonId? by,
        string byName,
        IAuditAct act,
        AuditLogEntry entry,
        Idempotency? idempotency = null
    ) => (await BuildAddCallsAsync(transaction, at, by, byName, [(act, entry)], idempotency))[0];

    /// <summary>Writes one entry before the transaction commits. The entry is committed or rolled back with it.</summary>
    public static async Task WriteAsync(
        ITransaction transaction,
        Instant at,
        PersonId? by,
        string byName,
        IAuditAct act,
        AuditLogEntry entry
    ) => await transaction.WriteAsync([await BuildAddCallsAsync(transaction, at, by, byName, act, entry)]);

    /// <summary>Commits the entry of an act that changes nothing else, such as an export.</summary>
    public static Task CommitAsync(
        IDatabase database,
        Instant at,
        PersonId? by,
        string byName,
        IAuditAct act,
        AuditLogEntry entry,
        CancellationToken cancel = default
    ) =>
        database.RunAsync(
            async transaction =>
            {
                await transaction.CommitAsync([await BuildAddCallsAsync(transaction, at, by, byName, act, entry)]);
                return true;
            },
            alone: true,
            cancel
        );

    /// <summary>Reads the entry that an earlier identical request wrote: the hash of its content, and whom it was about.</summary>
    public static Query BuildEarlierRequestQuery(
        Idempotency idempotency,
        Action<string?, PersonId, OrganisationId?> onEntry
    ) =>
        new(ReadKey.With(idempotency.User, idempotency.Route, idempotency.Key), row =>
            onEntry(row.TextOrNull(0), row.Person(1), row.OrganisationOrNull(2))
        );
}
