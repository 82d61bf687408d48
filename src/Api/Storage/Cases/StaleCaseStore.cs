using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Schema;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>
/// A case is stale if nobody has done a step in it for some days, and it does not just wait for a coming day.
/// A duty of a period is not stale while it may still be entered. Secret steps are not looked at.
/// </summary>
/// <param name="IdleDays">0: every open case counts as stale</param>
public readonly record struct Staleness(int IdleDays, DateOnly Today)
{
    internal object[] Values => [IdleDays, Instant.StartOf(Today.AddDays(1 - IdleDays)), Today];
}

/// <summary>A procedure that has open cases.</summary>
/// <param name="Version">one of the versions on which they run</param>
public sealed record OpenProcedure(string Id, string Version);

/// <summary>Finds the open cases that an officer may want to close in bulk. Restricted cases are never among them.</summary>
[Singleton]
public sealed class StaleCaseStore(IDatabase database)
{
    private const string IsOpen = "c.status in ('running', 'suspended')";

    private static readonly string Timers =
        $"select 1 from deadlines d where d.case_id = c.id and not d.resting and d.{ByClass.Unrestricted}";

    private static readonly string IsStale = $"""
        ($1:int = 0 or c.opened_at < $2:long
            and not exists (select 1 from work_items w where w.case_id = c.id and w.done_by > 0 and w.done_at >= $2 and w.{ByClass.Unrestricted})
            and not exists ({Timers} and d."of" = '{Deadline.Closing}' and d.is_reminder and d.due >= $3)
            and (exists ({Timers} and d.due < $3:day and not d.is_wait and not d.is_reminder) or not exists ({Timers} and d.due >= $3)))
        """;

    private static readonly string StaleWithin =
        $"select c.id from {CaseRows.ForAnybody} c where {IsOpen} and {IsStale} and c.unit_path >= $4:text and c.unit_path < $5:text";

    private static readonly Statement ReadStale = new(
        $"{StaleWithin} and ($7:text = '' or c.procedure = $7) order by c.opened_at, c.number limit $6:int"
    );

    private static readonly ManyStatement ReadStaleSubCases = new(
        $"{StaleWithin} and c.parent in ($keys:case) order by c.opened_at, c.number limit $6:int"
    );

    // the procedures come from an index, and only the latest case of each is looked up
    private static readonly UnitStatement ReadProcedures = new("c.unit_path", isWithin => $"""
            select p.procedure, (
                select c.definition_version from {CaseRows.ForSystem} c
                where c.procedure = p.procedure and c.status = p.status and c.opened_at = p.opened_at
                    and c.{ByClass.Unrestricted} limit 1)
            from (
                select c.procedure, c.status, max(c.opened_at) as opened_at from {CaseRows.ForSystem} c
                where {IsOpen} and c.{ByClass.Unrestricted} and {isWithin} group by c.procedure, c.status) p
            """);

    private static readonly ManyStatement CountOpenSubCases = new(
        $"select c.parent, count(*) from {CaseRows.ForAnybody} c where c.parent in ($keys:case) and {IsOpen} group by c.parent"
    );

    private static readonly ManyStatement ReadLaunching = new(
        $"""
        select case_id from campaigns where case_id in ($keys:case) and {ByClass.Unrestricted}
        and state in ('{CampaignStates.Preparing}', '{CampaignStates.Opening}', '{CampaignStates.Stopped}')
        """
    );

    /// <summary>Returns the stale cases of a unit and below, the oldest first.</summary>
    /// <param name="procedure">null: all</param>
    public Task<List<CaseId>> WithinAsync(string path, string? procedure, Staleness staleness, int limit) =>
        database.ListAsync(
            ReadStale.With([.. staleness.Values, path, UnitPaths.EndOf(path), limit, procedure ?? ""]),
            row => row.Case(0)
        );

    /// <summary>Returns the stale cases of a unit and below that these cases have opened.</summary>
    public async Task<List<CaseId>> SubCasesAsync(
        IEnumerable<CaseId> parents,
        string path,
        Staleness staleness,
        int limit
    )
    {
        var found = new List<CaseId>();
        object[] values = [.. staleness.Values, path, UnitPaths.EndOf(path), limit];
        await database.ReadAllAsync(ReadStaleSubCases.BuildQueries(parents, row => found.Add(row.Case(0)), values));
        return found;
    }

    public Task<List<OpenProcedure>> ProceduresAsync(string path) =>
        database.ListAsync(ReadProcedures.With(path), row => new OpenProcedure(row.Text(0), row.Text(1)));

    /// <summary>Counts the open sub-cases of each of these cases that has some.</summary>
    public async Task<Dictionary<CaseId, int>> CountOpenSubCasesAsync(IEnumerable<CaseId> parents)
    {
        var counts = new Dictionary<CaseId, int>();
        await database.ReadAllAsync(
            CountOpenSubCases.BuildQueries(parents, row => counts[row.Case(0)] = (int)row.Long(1))
        );
        return counts;
    }

    /// <summary>Returns those of these cases whose campaign still has cases to open.</summary>
    public async Task<HashSet<CaseId>> FilterLaunchingAsync(IEnumerable<CaseId> cases)
    {
        var launching = new HashSet<CaseId>();
        await database.ReadAllAsync(ReadLaunching.BuildQueries(cases, row => launching.Add(row.Case(0))));
        return launching;
    }
}
