using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>Stores the answers to requests that may come twice. They are deleted after some days, when nobody repeats a request.</summary>
[Singleton]
public sealed class IdempotencyStore(IDatabase database, TimeProvider time)
{
    private static readonly TimeSpan Retention = TimeSpan.FromDays(7);
    private static readonly Statement Drop = new("delete from idempotency where at < $1:long");

    /// <summary>Deletes old answers and returns their count.</summary>
    public async Task<int> DropOldAsync(CancellationToken cancel = default) =>
        (await database.WriteAsync([Drop.With(Instant.From(time.GetUtcNow() - Retention))], cancel))[0];
}
