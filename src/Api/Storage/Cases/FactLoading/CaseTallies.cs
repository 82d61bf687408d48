using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.FactLoading;

/// <summary>
/// Answers a case's questions about a part of the tree: how its cases ended, who attended their meetings, and how much work is overdue.
/// </summary>
internal static class CaseTallies
{
    // a case of a period counts by its month, any other by the day on which it was opened
    private static readonly Statement ReadCases = new(
        $"""
        select c.outcome, (select m.sheet from meetings m where m.case_id = c.id order by m.entry desc limit 1)
        from {CaseRows.ForAnybody} c where c.procedure = $1:text and c.unit_path >= $2:text and c.unit_path < $3:text and (c.period >= $4:text or c.period is null and c.opened_at >= $5:long) and (c.outcome is null or c.outcome <> $6:text)
        """
    );

    private static readonly Statement CountOverdue = new(
        $"""
        select count(*) from deadlines d join {CaseRows.ForAnybody} c on c.id = d.case_id
        where d.due < $1:day and {DeadlineRow.IsNotExcusedOn(
            "$1"
        )} and d.unit_path >= $2:text and d.unit_path < $3:text and d.work_item is not null and not d.is_reminder and not d.resting and d.{ByClass.Unrestricted} and c.status = 'running'
        """
    );

    public static async Task<CaseTally> ReadAsync(Func<Query[], Task> read, CaseTallyFact fact)
    {
        var month = fact.Since.ToString("yyyy-MM", CultureInfo.InvariantCulture);
        var call = ReadCases.With(
            fact.Procedure,
            fact.Within,
            UnitPaths.EndOf(fact.Within),
            month,
            Instant.StartOf(fact.Since),
            PeriodEnds.OutOfScope
        );
        var cases = await read.ListAsync<(string? Result, JsonElement? Meeting)>(call, row =>
            (row.TextOrNull(0), row.DecryptedTextOrNull(1) is { } sheet ? JsonElement.Parse(sheet) : null)
        );
        return CaseTally.From(cases);
    }

    public static Task<int> ReadAsync(Func<Query[], Task> read, OverdueFact fact) =>
        read.OneAsync(CountOverdue.With(fact.On, fact.Within, UnitPaths.EndOf(fact.Within)), row => (int)row.Long(0));
}
