using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Cases;

/// <summary>The tasks of a step that arrived on one day and were entered on one day.</summary>
/// <param name="DoneOn">null while they are open</param>
/// <param name="Late">how many of the open ones are past their due date</param>
public sealed record StepTotal(string Step, DateOnly OpenedOn, DateOnly? DoneOn, int Count, int Late);

/// <summary>Counts the tasks of all cases of a procedure in the database. Restricted cases and steps are left out.</summary>
[Singleton]
public sealed class StepTotalStore(IDatabase database)
{
    private static readonly DateOnly FirstDay = new(2000, 1, 1);

    private static readonly Statement Read = new(
        $"""
        select w.step, (w.opened_at - $2:long) / $3:long, case when w.state = 'done' then (w.done_at - $2) / $3 else -1 end,
            count(*), count(case when w.state = 'open' and c.status = 'running' and w.due < $4:day then 1 end)
        from {CaseRows.ForAnybody} c join work_items w on w.case_id = c.id
        where c.procedure = $1:text and w.state in ('open', 'done') and w.{ByClass.Unrestricted}
        group by 1, 2, 3
        """
    );

    public Task<List<StepTotal>> ListAsync(string procedure, DateOnly today, CancellationToken cancel) =>
        database.ListAsync(
            Read.With(procedure, Instant.StartOf(FirstDay), TimeSpan.MillisecondsPerDay, today),
            TotalOf,
            cancel
        );

    private static StepTotal TotalOf(Row row) =>
        new(
            Step: row.Text(0),
            OpenedOn: FirstDay.AddDays((int)row.Long(1)),
            DoneOn: row.Long(2) < 0 ? null : FirstDay.AddDays((int)row.Long(2)),
            Count: (int)row.Long(3),
            Late: (int)row.Long(4)
        );
}
