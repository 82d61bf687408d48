using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Designing;

/// <param name="Mine">the person who asked holds the lock</param>
public sealed record DefinitionLock(string Name, bool Mine, Instant Until);

/// <summary>
/// Records who has a procedure open for editing. A lock is renewed every 30 seconds and expires after 90, in real time. It does not prevent
/// saving; revisions do that.
/// </summary>
[Singleton]
public sealed class DefinitionLockStore(IDatabase database, TimeProvider time)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(90);

    private static readonly Statement Take = new(
        """
        insert into definition_locks (procedure, person, name, until) values ($1:text, $2:int, $3:text, $4:long)
        on conflict (procedure) do update set person = $2, name = $3, until = $4 where definition_locks.person = $2 or definition_locks.until < $5:long or $6:flag
        """
    );
    private static readonly Statement Read = new(
        "select name, person, until from definition_locks where procedure = $1:text and until >= $2:long"
    );
    private static readonly Statement Release = new(
        "delete from definition_locks where procedure = $1:text and person = $2:int"
    );

    /// <summary>
    /// Takes or renews the lock, and returns its holder. Somebody else's lock is taken only if it has expired or the caller takes it over.
    /// </summary>
    public async Task<DefinitionLock> TakeAsync(
        string procedure,
        PersonId person,
        string name,
        bool takeOver,
        CancellationToken cancel = default
    )
    {
        var now = Instant.From(time.GetUtcNow());
        await database.WriteAsync([Take.With(procedure, person, name, now + Lifetime, now, takeOver)], cancel);
        return await FindAsync(procedure, person, cancel) ?? new DefinitionLock(name, true, now + Lifetime);
    }

    /// <summary>Returns the lock's holder, or null.</summary>
    public async Task<DefinitionLock?> FindAsync(
        string procedure,
        PersonId person,
        CancellationToken cancel = default
    ) =>
        await database.OneAsync<DefinitionLock?>(
            Read.With(procedure, Instant.From(time.GetUtcNow())),
            row => new DefinitionLock(row.Text(0), row.Person(1) == person, row.Instant(2)),
            cancel
        );

    public Task ReleaseAsync(string procedure, PersonId person, CancellationToken cancel = default) =>
        database.WriteAsync([Release.With(procedure, person)], cancel);
}
