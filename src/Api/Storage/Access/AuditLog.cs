using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Access;

/// <summary>What an entry of the protocol tells.</summary>
/// <param name="Person">0: it is about no single person</param>
/// <param name="First">the day from which it holds</param>
/// <param name="Detail">what changed, in words: "Ngày sinh: 1961 → 25/09/1961"</param>
/// <param name="People">of a list that was taken: how many people it names</param>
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
/// The protocol of acts on accounts, posts and the register. An entry is written in the commit of its act. Taking its number is the lock by which such acts
/// follow each other over all hosts: each sees what the one before it wrote, and numbers have no gaps.
/// </summary>
public static class AuditLog
{
    private static readonly Statement Add = new(
        """
        insert into administration_acts (number, at, acted_by, acted_by_name, act, person, person_name, user_name, role, organisation, first_day, last_day, other_name, reason, detail, route, key, body_hash, people)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19)
        """,
        Int,
        Long,
        Int,
        Str,
        Str,
        Int,
        Str,
        Str,
        Str,
        Int,
        Day,
        Day,
        Str,
        Str,
        Str,
        Str,
        Str,
        Str,
        Int
    );
    private static readonly Statement ReadKey = new(
        "select body_hash, person, organisation from administration_acts where acted_by = $1 and route = $2 and key = $3",
        Int,
        Str,
        Str
    );

    /// <summary>The number of the next entry; whoever else acts waits. Only for a step alone.</summary>
    public static Task<int> NextAsync(ITransaction session) => session.TakeNumbersAsync("administration", 0, 1);

    /// <summary>The numbers of so many entries, the first of them; none of them only waits for whoever else acts.</summary>
    public static Task<int> NextAsync(ITransaction session, int entries) =>
        session.TakeNumbersAsync("administration", 0, entries);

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
        Add.With(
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

    /// <summary>The entry that answered the same request before: the hash of what it asked for, and whom it was about.</summary>
    public static Query Answered(Idempotency idempotency, Action<string?, PersonId, OrganisationId?> each) =>
        new(ReadKey.With(idempotency.User, idempotency.Route, idempotency.Key), row =>
            each(row.TextOrNull(0), row.Person(1), row.OrganisationOrNull(2))
        );
}
