using Procedures.Api.Storage.Database;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Running;

/// <summary>Answers kept for requests that may come twice. Nobody repeats one after days: then they go.</summary>
public sealed class IdempotencyStore(IDatabase database, TimeProvider time)
{
    private static readonly TimeSpan Kept = TimeSpan.FromDays(7);
    private static readonly Statement Drop = new("delete from idempotency where at < $1", Long);

    /// <summary>How many were forgotten.</summary>
    public async Task<int> DropOldAsync(CancellationToken cancel = default) =>
        (await database.WriteAsync([Drop.With(Instant.From(time.GetUtcNow() - Kept))], cancel))[0];
}
