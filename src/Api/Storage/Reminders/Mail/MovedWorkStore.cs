using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>An open task that a person has gained or lost.</summary>
/// <param name="Entry">the case's entry that moved it</param>
/// <param name="Place">where the person has or had it</param>
public sealed record MovedWork(CaseId Case, int Item, int Entry, string Step, OrganisationId Place)
{
    public bool IsLost { get; init; }
    public bool IsRestricted { get; init; }

    /// <summary>The person had the task through a post that has ended, and may no longer know of its case.</summary>
    public bool IsOfFormerPost { get; init; }
    public DateOnly? Due { get; init; }
}

/// <summary>Keeps who has gained or lost a task, until an email has notified them.</summary>
[Singleton]
public sealed class MovedWorkStore(IDatabase database, ReferenceDataCache referenceData)
{
    // Nobody is notified of losing a restricted task, because the reason may be that the case now concerns the reader.
    private static readonly string IsNews = $"""
        w.state = 'open' and case when a.box in ('mine', 'queue') then not m.had else m.had and w.{ByClass.Unrestricted} end
        """;
    private const string Tasks = "work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item";
    private const string MatchesMove = "a.case_id = m.case_id and a.item = m.item and a.person = m.person";

    private static readonly Statement InsertMove = new(
        """
        insert into moved_work (person, case_id, item, had, entry, moved_at) values ($1:int, $2:case, $3:int, $4:flag, $5:int, $6:long)
        on conflict (person, case_id, item) do update set entry = $5, moved_at = $6
        """
    );
    private static readonly Statement Drop = new(
        "delete from moved_work where person = $1:int and case_id = $2:case and item = $3:int and entry <= $4:int"
    );
    private static readonly Statement Postpone = new(
        "update moved_work set moved_at = null where person = $1:int and moved_at <= $2:long"
    );
    private static readonly Statement ReadLastMoves = new(
        "select person, max(moved_at) from moved_work where moved_at is not null group by person"
    );
    private static readonly Statement ReadOfPerson = new(
        $"""
        select a.case_id, c.definition_version, a.item, w.step, w.due, w.statutory, m.entry, m.had, w.class, a.role, a.organisation, a.how
        from {Tasks} join moved_work m on {MatchesMove} join {CaseRows.ForViewer} c on c.id = a.case_id
        where m.person = $1:int and c.status = 'running' and {IsNews} order by a.case_id, a.item
        """
    );

    internal static readonly Statement ReadPeople = new("select distinct person from moved_work");
    internal static readonly Statement ForgetOutdated = new(
        $"delete from moved_work as m where not exists (select 1 from {Tasks} where {MatchesMove} and {IsNews})"
    );

    /// <summary>
    /// Returns the calls that record a move, to write with its entry. The person who moved the task is not notified.
    /// </summary>
    internal static IEnumerable<Call> BuildRecordCalls(
        CaseId @case,
        int item,
        CaseEntry entry,
        IEnumerable<PersonId> gainedBy,
        IEnumerable<PersonId> lostBy
    )
    {
        return gainedBy
            .Select(person => CallFor(person, had: false))
            .Concat(lostBy.Select(person => CallFor(person, had: true)));

        Call CallFor(PersonId person, bool had) =>
            person == entry.Person
                ? Drop.With(person, @case, item, entry.Number)
                : InsertMove.With(person, @case, item, had, entry.Number, entry.At);
    }

    internal static Call BuildDropCall(PersonId person, MovedWork work) =>
        Drop.With(person, work.Case, work.Item, work.Entry);

    /// <summary>Returns the time of each person's last move, without the moves that wait for the morning.</summary>
    public Task<List<(PersonId Person, Instant At)>> LastMovesAsync(CancellationToken cancel) =>
        database.ListAsync(ReadLastMoves.With(), row => (row.Person(0), row.Instant(1)), cancel);

    /// <summary>Postpones the person's moves up to that time, so that the morning email reports them.</summary>
    public Task PostponeAsync(PersonId person, Instant until, CancellationToken cancel) =>
        database.WriteAsync([Postpone.With(person, until)], cancel);

    public async Task<List<MovedWork>> ListAsync(PersonId person, DateOnly today, CancellationToken cancel)
    {
        var current = referenceData.Current;
        var lostPosts = current.Directory.LostPostsOf(person, today);
        var rows = await database.ListAsync(
            ReadOfPerson.With(person),
            row => (Listed: MorningStore.ListedOf(row), Work: WorkOf(row)),
            cancel
        );
        var limits = await ListedLimits.ReadAsync(database, current, rows.Select(row => row.Listed), cancel);
        return rows.ConvertAll(row => row.Work with { Due = limits.Compute(row.Listed).Binding?.Due });

        MovedWork WorkOf(Row row) =>
            new(row.Case(0), row.Int(2), row.Int(6), row.Text(3), row.Organisation(10))
            {
                IsLost = row.Flag(7),
                IsRestricted = ((Confidentiality)row.Int(8)).IsNeedToKnow(),
                IsOfFormerPost =
                    row.Text(11) != WorkItemAssigneeRow.ByName
                    && lostPosts.Contains((row.Text(9), row.Organisation(10))),
            };
    }
}
