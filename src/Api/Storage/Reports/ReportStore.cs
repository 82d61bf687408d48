using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Memory;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Reports;

/// <param name="Unreadable">the procedure's cases that are missing because they are damaged, of all organisations</param>
public sealed record ReportSource(IReadOnlyList<ReportedCase[]> ByOrganisation, UnreadableCase[] Unreadable);

/// <summary>
/// Reads the cases of a report. Their rows are encrypted, so SQL cannot count them. Each host keeps those that were
/// asked for in memory, and then reads only what has changed. See docs/developers/decisions/search-and-reports-use-read-models.md.
/// </summary>
[Singleton]
public sealed class ReportStore(
    IDatabase database,
    ReportIndexer indexer,
    UnreadableCases unreadable,
    IMemoryCache cache
)
{
    private static readonly TimeSpan IdleLifetime = TimeSpan.FromDays(1);
    private static readonly ManyStatement ReadSummaries = new(
        $"""
        select id, number, subject_name, definition_version, organisation, subject_person from {CaseRows.ForAnybody} c
        where id in ($keys:case)
        """
    );

    /// <summary>Returns the cases of these organisations. The caller checks that the reader sees them.</summary>
    /// <returns>null while many changes still wait to be counted, as after an upgrade</returns>
    public async Task<ReportSource?> ReadAsync(
        string procedure,
        IReadOnlyCollection<OrganisationId> organisations,
        CancellationToken cancel
    )
    {
        if (await indexer.CatchUpForReaderAsync(cancel) is not { } serial)
            return null;
        var cached = cache.GetOrCreate(
            (typeof(CachedCases), procedure),
            _ => new CachedCases(procedure, database),
            new() { SlidingExpiration = IdleLifetime }
        );
        var cases = await cached!.ReadAsync(organisations, serial, cancel);
        // read last, because a case is recorded as unreadable in the commit that takes its row away
        var missing = await unreadable.ListAsync(cancel);
        return new(cases, [.. missing.Where(@case => @case.Procedure == procedure)]);
    }

    /// <summary>Returns the cases outside the reader's units in which the reader has or had a task.</summary>
    public async Task<Dictionary<CaseId, OrganisationId>> WorkedOnElsewhereAsync(
        ReadScope scope,
        string procedure,
        CancellationToken cancel
    )
    {
        if (scope.SeesEverywhere)
            return [];
        await using var db = database.Open();
        var withTask = AccessFilter.CasesWithAccess(db, scope with { HidesRestricted = true });
        // the procedure is not compared in SQL, or the database might begin with all its cases
        var found = await withTask
            .Join(db.CasesVisibleTo(ReadScope.ForSystem), id => id, row => row.Id, (_, row) => row)
            .Select(row => new
            {
                row.Id,
                row.Organisation,
                row.UnitPath,
                row.Procedure,
            })
            .Distinct()
            .ToListAsync(cancel);
        return found
            .Where(row => row.Procedure == procedure && !scope.Covers(row.UnitPath))
            .ToDictionary(row => row.Id, row => row.Organisation);
    }

    /// <summary>Returns numbers and names. A case that has become restricted is left out.</summary>
    public async Task<Dictionary<CaseId, CaseSummary>> SummariesAsync(
        IEnumerable<CaseId> cases,
        CancellationToken cancel
    )
    {
        var summaries = new Dictionary<CaseId, CaseSummary>();
        await database.ReadAllAsync(
            ReadSummaries.BuildQueries(cases, row => summaries[row.Case(0)] = CaseSummary.Read(row)),
            cancel
        );
        return summaries;
    }
}
