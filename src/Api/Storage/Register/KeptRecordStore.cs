using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Database;
using Procedures.Records;
using Procedures.Running;

namespace Procedures.Api.Storage.Register;

/// <summary>Reads the records of the kinds that an office defines. The caller decides who may know them.</summary>
[Singleton]
public sealed class KeptRecordStore(IDatabase database)
{
    /// <summary>The records that an organisation keeps, with their members as they were on a date.</summary>
    public Task<ImmutableArray<KeptRecord>> KeptAsync(
        KeptRecordsFact query,
        DateOnly on,
        Instant now,
        CancellationToken cancel
    ) => KeptRecordQueries.ReadKeptByAsync(database.Reader(cancel), query, on, now);

    /// <summary>The records about an organisation, those below it and their members, that begin on a date or later.</summary>
    public Task<ImmutableArray<KeptRecord>> WithinAsync(
        RecordsWithin query,
        DateOnly on,
        Instant now,
        CancellationToken cancel
    )
    {
        var call = KeptRecordQueries.ReadWithin.With(query.Path, query.Kind, query.Since);
        return KeptRecordQueries.ReadAsync(database.Reader(cancel), call, query.EndedBy, on, now);
    }
}

/// <param name="Path">the path of the organisation in the tree</param>
/// <param name="EndedBy">the kind whose records end these</param>
public sealed record RecordsWithin(string Kind, string Path, DateOnly Since = default, string? EndedBy = null);
