using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Papers;

/// <summary>
/// Finds the cases that may be listed together on one paper, although no campaign of the paper's issuer contains them.
/// It returns only ids. The states of the cases are read through the access filter.
/// </summary>
[Singleton]
public sealed class ListedCaseStore(IDatabase database)
{
    // a case that had ended before the day of a paper cannot be on it
    private static readonly string Candidates = $"""
        select c.id from {CaseRows.ForAnybody} c
        where c.procedure = $1:text and c.unit_path >= $2:text and c.unit_path < $3:text and (c.closed_at is null or c.closed_at >= $4:long)
        """;

    private static readonly Statement ReadInPeriod = new(
        $"{Candidates} and c.period = $5:text and not exists (select 1 from {CaseRows.ForSystem} p where p.id = c.parent and $2 like p.unit_path || '%')"
    );
    private static readonly Statement ReadWithoutPeriod = new(
        $"{Candidates} and c.period is null and c.parent is null"
    );

    /// <param name="path">the issuer's place in the tree</param>
    /// <param name="day">the date of the paper</param>
    public Task<List<CaseId>> WithinAsync(string procedure, string? period, string path, DateOnly day)
    {
        var end = UnitPaths.EndOf(path);
        var since = Instant.StartOf(day);
        var query = period is null
            ? ReadWithoutPeriod.With(procedure, path, end, since)
            : ReadInPeriod.With(procedure, path, end, since, period);
        return database.ListAsync(query, row => row.Case(0));
    }
}
