using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Reports.Leading;

/// <summary>The case of a period that ended although its duty was not done.</summary>
public sealed record Lapse(string Procedure, Period Period, string UnitPath, DateOnly On)
{
    public bool IsClosedInBulk { get; init; }
}

/// <summary>A case of any procedure that an officer closed in bulk as lapsed.</summary>
public sealed record BulkLapse(string UnitPath, DateOnly On);

/// <summary>The outcome of the suggestions of one procedure to one organisation, by the ids of their periods.</summary>
/// <param name="Settled">somebody opened the case, or dismissed the suggestion with a reason</param>
/// <param name="SuggestedSince">a suggestion disappears when its last day has passed</param>
public sealed record SuggestedPeriods(
    IReadOnlySet<string> Settled,
    IReadOnlyDictionary<string, DateOnly> SuggestedSince
);

/// <summary>Reads the recurring duties that were not done. Restricted cases are never among them.</summary>
[Singleton]
public sealed class DutyStore(IDatabase database)
{
    private static readonly Statement ReadLapses = new(
        $"""
        select unit_path, closed_at, outcome from {CaseRows.ForAnybody} c
        where procedure = $1:text and period = $2:text and unit_path >= $3:text and unit_path < $4:text
            and outcome in ('{PeriodEnds.NoEntry}', '{PeriodEnds.NotHeld}', '{ClosingReasons.Lapsed}')
        """
    )
    {
        KeepsPlan = true,
    };

    // "status <> 'running'" lets the database use the index of the cases that do not run.
    private static readonly RareRows BulkLapses = new(
        $"(select status from {CaseRows.ForSystem} where status <> 'running')",
        "status = 'withdrawn'",
        isWithdrawn =>
            $"""
                select unit_path, closed_at from {CaseRows.ForAnybody} c
                where status <> 'running' and {isWithdrawn} and outcome = '{ClosingReasons.Lapsed}'
                    and closed_at >= $1:long and unit_path >= $2:text and unit_path < $3:text
                """
    );

    private static readonly Statement ReadOpened = new(
        $"select period from {CaseRows.ForAnybody} c where procedure = $1:text and period is not null and organisation = $2:int"
    );

    private static readonly Statement ReadSuggested = new(
        "select occasion, since, dismissed_at from suggestions where procedure = $1:text and place = $2:int and person is null"
    );

    /// <param name="path">the path of a unit; the units below it are read too</param>
    public async Task<List<Lapse>> LapsesAsync(string path, IEnumerable<(string Procedure, Period Period)> duties)
    {
        var lapses = new List<Lapse>();
        var queries =
            from duty in duties
            let call = ReadLapses.With(duty.Procedure, duty.Period.Id, path, UnitPaths.EndOf(path))
            select new Query(call, row =>
                lapses.Add(
                    new(duty.Procedure, duty.Period, row.Text(0), row.Instant(1).Day)
                    {
                        IsClosedInBulk = row.Text(2) == ClosingReasons.Lapsed,
                    }
                )
            );
        await database.ReadAllAsync(queries);
        return lapses;
    }

    public async Task<List<BulkLapse>> BulkLapsesAsync(string path, DateOnly since)
    {
        var read = await BulkLapses.StatementAsync(database, path);
        return await database.ListAsync(
            read.With(Instant.StartOf(since), path, UnitPaths.EndOf(path)),
            row => new BulkLapse(row.Text(0), row.Instant(1).Day)
        );
    }

    public async Task<SuggestedPeriods> SuggestedAsync(string procedure, OrganisationId unit)
    {
        var settled = new HashSet<string>();
        var since = new Dictionary<string, DateOnly>();
        await database.ReadAsync(
            default,
            new Query(ReadOpened.With(procedure, unit), row => settled.Add(row.Text(0))),
            new Query(ReadSuggested.With(procedure, unit), AddSuggestion)
        );
        return new(settled, since);

        void AddSuggestion(Row row)
        {
            if (JsonSerializer.Deserialize<Occasion>(row.Text(0), CaseJson.Options)!.Period is not { } period)
                return;
            since[period.Id] = row.Day(1);
            if (!row.IsNull(2))
                settled.Add(period.Id);
        }
    }
}
