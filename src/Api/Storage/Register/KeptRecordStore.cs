using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.FactLoading;
using Procedures.Records;
using Procedures.Running;

namespace Procedures.Api.Storage.Register;

/// <summary>Reads the records of the kinds that an office defines. The caller decides who may know them.</summary>
public sealed class KeptRecordStore(IDatabase database)
{
    /// <summary>The records that an organisation keeps, with their members as they were on a day.</summary>
    public Task<ImmutableArray<KeptRecord>> KeptAsync(
        KeptRecordsFact of,
        DateOnly on,
        Instant now,
        CancellationToken cancel
    ) => KeptRecordQueries.KeptAsync(queries => database.ReadAsync(cancel, queries), of, on, now);

    /// <summary>The records about an organisation, those below it and their members, that begin on a day or later.</summary>
    public Task<ImmutableArray<KeptRecord>> WithinAsync(
        RecordsWithin of,
        DateOnly on,
        Instant now,
        CancellationToken cancel
    )
    {
        var call = KeptRecordQueries.ReadWithin.With(of.Kind, of.Since, of.Path, UnitPaths.EndOf(of.Path));
        return KeptRecordQueries.ReadAsync(queries => database.ReadAsync(cancel, queries), call, of.EndedBy, on, now);
    }
}

/// <param name="Path">the path of the organisation in the tree</param>
/// <param name="EndedBy">the kind whose records end these</param>
public sealed record RecordsWithin(string Kind, string Path, DateOnly Since = default, string? EndedBy = null);
