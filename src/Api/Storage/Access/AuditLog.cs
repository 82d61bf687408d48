using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Access;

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

    /// <summary>Takes the next entry's number, which makes other acts wait. Use it only in a transaction that runs alone.</summary>
    public static Task<int> NextAsync(ITransaction session) => NextAsync(session, 1);

    /// <summary>Takes numbers for this many entries and returns the first. With 0 it only waits for other acts.</summary>
    public static Task<int> NextAsync(ITransaction session, int entries) => Chain.TakeNumbersAsync(session, entries);

    /// <param name="by">null: the server itself</param>
    public static Call Adding(
        int number,
        Instant at,
        PersonId? by,
        string byName,
        string act,
        AuditLogEntry entry,
        Idempotency? idempotency = null
    ) =>
        Chain.Adding(
            number,
            at,
            by,
            byName,
            act,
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
            idempotency?.Route,
            idempotency?.Key,
            idempotency?.BodyHash,
            entry.People
        );

    /// <summary>Writes one entry before the transaction commits. The entry is committed or rolled back with it.</summary>
    public static async Task WriteAsync(
        ITransaction session,
        Instant at,
        PersonId? by,
        string byName,
        string act,
        AuditLogEntry entry
    ) => await session.WriteAsync([Adding(await NextAsync(session), at, by, byName, act, entry)]);

    /// <summary>Reads the entry that an earlier identical request wrote: the hash of its content, and whom it was about.</summary>
    public static Query Answered(Idempotency idempotency, Action<string?, PersonId, OrganisationId?> each) =>
        new(ReadKey.With(idempotency.User, idempotency.Route, idempotency.Key), row =>
            each(row.TextOrNull(0), row.Person(1), row.OrganisationOrNull(2))
        );
}
