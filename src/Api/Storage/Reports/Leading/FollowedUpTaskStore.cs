using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Reports.Leading;

/// <summary>A follow-up, as far as it was about the work of one organisation.</summary>
/// <param name="Name">the name of the person who was followed up</param>
/// <param name="IsOpen">the deadline of that work is still running; always true for figures</param>
public sealed record FollowedUpTask(FollowUp Urging, string Name, string UnitPath, bool IsOpen)
{
    /// <summary>The work is open, and not overdue yet.</summary>
    public bool IsAhead { get; init; }
}

/// <summary>Reads follow-ups by the unit whose work they were about. Restricted work is never among it.</summary>
[Singleton]
public sealed class FollowedUpTaskStore(IDatabase database)
{
    private static readonly string SelectRunningDeadline = $"""
        select 1 from deadlines d where d.case_id = k.case_id and d.deadline = k.deadline
            and not d.resting and d.{ByClass.Unrestricted}
        """;

    // "|| ''" makes the database start with the few follow-ups, not with the many cases of the unit
    private static readonly Statement ReadWithin = new(
        $"""
        select distinct {FollowUpStore.Columns},
            coalesce((select name from persons where id = u.person), ''), c.unit_path,
            case when c.status = 'running' and exists ({SelectRunningDeadline}) then 1 else 0 end,
            case when exists ({SelectRunningDeadline} and d.due >= $1:day) then 1 else 0 end
        from urged_work k
        join urgings u on u.person = k.person and u.day = k.day
        join {CaseRows.ForAnybody} c on c.id = k.case_id
        where (k.day >= $2:day or exists ({SelectRunningDeadline})) and (c.unit_path || '') >= $3:text and (c.unit_path || '') < $4:text
        """
    );

    private static readonly Statement ReadOfFigures = new(
        $"""
        select {FollowUpStore.Columns}, coalesce((select name from persons where id = u.person), '') from urgings u
        where u.figures is not null and coalesce(u.promised_day, u.day) >= $1:day
        """
    );

    /// <summary>
    /// The follow-ups about figures, in all units, whose promised day is on or after a date. Without a promise, the day
    /// of sending counts.
    /// </summary>
    public Task<List<(FollowUp Urging, string Name)>> ListForFiguresAsync(DateOnly since) =>
        database.ListAsync(ReadOfFigures.With(since), row => (FollowUpStore.Read(row), row.Text(8)));

    /// <summary>The follow-ups from a date on, and older ones whose work is still open.</summary>
    public Task<List<FollowedUpTask>> WithinAsync(string path, DateOnly since, DateOnly today) =>
        database.ListAsync(ReadWithin.With(today, since, path, UnitPaths.EndOf(path)), row => new FollowedUpTask(
            FollowUpStore.Read(row),
            row.Text(8),
            row.Text(9),
            IsOpen: row.Int(10) == 1
        )
        {
            IsAhead = row.Int(11) == 1,
        });
}
