using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Deadlines;

namespace Procedures.Api.Storage.Reports.Leading;

/// <summary>Somebody who has a task, and the post through which they have it.</summary>
public sealed record OverdueAssignee(
    PersonId Person,
    string Name,
    string Role,
    OrganisationId Organisation,
    int WorkItem
)
{
    public string Step { get; init; } = "";

    /// <summary>The deadline of the task's own step.</summary>
    public DateOnly? StepDue { get; init; }
}

/// <summary>A running deadline with its assignees. Figures and lists have only those that have passed.</summary>
/// <param name="Of">the step or the span</param>
/// <param name="Assignees">for a span: everybody who has ordinary work that it covers</param>
public sealed record OverdueItem(
    CaseSummary Case,
    int Deadline,
    string Of,
    DateOnly Due,
    ImmutableArray<OverdueAssignee> Assignees
)
{
    public required string Procedure { get; init; }

    public required string UnitPath { get; init; }

    /// <summary>The id of the period for which a recurring case was opened.</summary>
    public string? Period { get; init; }

    /// <summary>The person whom the case is about.</summary>
    public PersonId? Subject { get; init; }

    /// <summary>The case of the campaign that opened it.</summary>
    public CaseId? Parent { get; init; }

    public bool IsStatutory { get; init; }

    public bool IsSpan { get; init; }

    public bool IsAssignedTo(PersonId person) => Assignees.Any(assignee => assignee.Person == person);
}

/// <summary>Defines overdue work for every figure, list and email of leaders. Restricted cases and steps are never included.</summary>
[Singleton]
public sealed class OverdueTaskStore(IDatabase database, ReferenceDataCache referenceData)
{
    private const string CatchUpRule = "opening.catch-up";
    private const string IsLate = "d.due < $1:day";

    // Both tables are filtered by path, so the database can start with the late deadlines or the unit's cases, whichever are fewer.
    private static readonly RareRows LateWithin = new("deadlines d", IsLate, isLate =>
        Select(
            $"{isLate} and d.unit_path >= $2:text and d.unit_path < $3:text and c.unit_path >= $2 and c.unit_path < $3"
        )
    );

    // PostgreSQL underestimates the number of cases in a unit, and would always start with them. Here it can only start
    // with the late deadlines.
    // "> '-infinity'" drops no row, but PostgreSQL assumes that a range with two ends is narrow.
    private static readonly Statement FromFewLate = new(
        Select($"{IsLate} and d.due > '-infinity' and d.unit_path >= $2:text and d.unit_path < $3:text")
    )
    {
        KeepsPlan = true,
    };
    private static readonly Statement FindManyLate = new(
        $"select 1 from deadlines d where {IsLate} order by d.due limit 1 offset {RareRows.MaxCount}"
    )
    {
        KeepsPlan = true,
    };

    private static readonly Statement ReadFollowedUp = new(
        Select(
            "(d.case_id, d.deadline) in (select case_id, deadline from urged_work where person = $2:int and day = $3:day)"
        )
    );
    private static readonly ManyStatement ReadOfCases = new(Select("d.case_id in ($keys:case)"));
    private static readonly Statement ReadStatutoryAhead = new(Select("d.due >= $1 and d.statutory"));

    private static readonly PageCache<(string Path, DateOnly Day), IReadOnlyList<OverdueItem>> OverdueOfPage = new();

    /// <summary>What is overdue in the cases of a unit and below it, the oldest first.</summary>
    public Task<IReadOnlyList<OverdueItem>> WithinAsync(
        string path,
        DateOnly today,
        CancellationToken cancel = default
    ) => OverdueOfPage.GetAsync((path, today), () => ReadWithinAsync(path, today, cancel));

    /// <summary>Returns the work of a follow-up that is still open.</summary>
    public Task<List<OverdueItem>> FollowedUpAsync(FollowUp followUp, DateOnly today) =>
        ReadAsync([ReadFollowedUp.With(today, followUp.Person, followUp.Day)], today);

    /// <summary>Returns all deadlines of these cases, passed or not.</summary>
    public Task<List<OverdueItem>> ListForCasesAsync(IEnumerable<CaseId> cases, DateOnly today) =>
        ReadAsync(ReadOfCases.Calls(cases, today), today);

    /// <summary>Returns the statutory deadlines of the whole province that have not passed, the earliest first.</summary>
    public Task<List<OverdueItem>> StatutoryAheadAsync(DateOnly today) =>
        ReadAsync([ReadStatutoryAhead.With(today)], today);

    private async Task<IReadOnlyList<OverdueItem>> ReadWithinAsync(
        string path,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var hasFewLateDeadlines =
            database is PostgresStore && !await database.AnyAsync(FindManyLate.With(today), cancel);
        var read = hasFewLateDeadlines ? FromFewLate : await LateWithin.StatementAsync(database, path, today);
        return await ReadAsync([read.With(today, path, UnitPaths.EndOf(path))], today, allowsCatchUp: true, cancel);
    }

    private static string Select(string condition) =>
        $"""
            select c.id, c.number, c.subject_name, c.definition_version, c.organisation,
                c.procedure, d.unit_path, c.subject_person, c.parent,
                d.deadline, d."of", d.due, d.is_span, a.person, a.role, a.organisation, a.item,
                coalesce((select name from persons where id = a.person), ''), w.opened_at, w.step, d.statutory, w.due, c.period
            from deadlines d
            join {CaseRows.ForAnybody} c on c.id = d.case_id
            left join work_items w on w.case_id = d.case_id and w.state = 'open' and w.{ByClass.Unrestricted}
                and (d.is_span or w.item = d.work_item)
            left join work_item_assignees a on a.case_id = w.case_id and a.item = w.item and a.box in ('mine', 'queue')
            where {condition} and {DeadlineRow.IsNotExcusedOn("$1:day")}
                and c.status = 'running' and not d.is_wait and not d.is_reminder and not d.resting and d.{ByClass.Unrestricted}
            order by d.due, c.number, d.deadline, a.person
            """;

    /// <summary>
    /// Checks whether work that was already late on arrival is still within its catch-up time. Until then it does not count against its
    /// assignee.
    /// </summary>
    private bool HasJustArrived(OverdueItem item, DateOnly arrivedOn, DateOnly today)
    {
        if (arrivedOn <= item.Due)
            return false;
        var current = referenceData.Current;
        var catchUpTime = current.Rules.GetValue(CatchUpRule, today, current.Province).Duration.Duration;
        return today
            <= DeadlineArithmetic.Due(arrivedOn, catchUpTime, current.CalendarOf(item.Case.Organisation, today));
    }

    /// <param name="allowsCatchUp">leaves out the assignees who have just received work that was already late</param>
    private async Task<List<OverdueItem>> ReadAsync(
        IEnumerable<Call> calls,
        DateOnly today,
        bool allowsCatchUp = false,
        CancellationToken cancel = default
    )
    {
        var automaticSpans = referenceData.Current.Definitions.AutomaticSpans.ToHashSet();
        var inUse = referenceData.Current.InUse;
        var items = new List<OverdueItem>();
        await database.ReadAllAsync(calls.Select(call => new Query(call, Add)), cancel);
        return items;

        // a deadline has one row for each assignee
        void Add(Row row)
        {
            if (row.Flag(12) && automaticSpans.Contains(row.Text(10)))
                return;
            if (!inUse.IsInUse(row.Text(5), row.Organisation(4), today))
                return;
            if (items is not [.., var last] || last.Case.Id != row.Case(0) || last.Deadline != row.Int(9))
                items.Add(ItemOf(row));
            if (row.PersonOrNull(13) is not { } person)
                return;
            if (allowsCatchUp && HasJustArrived(items[^1], row.Instant(18).Day, today))
                return;
            var definition = referenceData.Current.Definitions.Find(row.Text(3));
            if (row.Flag(12) && definition?.SpanCovers(row.Text(10), row.Text(19)) == false)
                return;
            var assignee = new OverdueAssignee(person, row.Text(17), row.Text(14), row.Organisation(15), row.Int(16))
            {
                Step = row.Text(19),
                StepDue = row.DayOrNull(21),
            };
            items[^1] = items[^1] with { Assignees = items[^1].Assignees.Add(assignee) };
        }
    }

    private static OverdueItem ItemOf(Row row) =>
        new(CaseSummary.Read(row, subject: 7), row.Int(9), row.Text(10), row.Day(11), [])
        {
            Procedure = row.Text(5),
            UnitPath = row.Text(6),
            Period = row.TextOrNull(22),
            Subject = row.PersonOrNull(7),
            Parent = row.CaseOrNull(8),
            IsStatutory = row.Flag(20),
            IsSpan = row.Flag(12),
        };
}
