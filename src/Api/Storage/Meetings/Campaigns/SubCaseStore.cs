using System.Collections.Concurrent;
using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Campaigns;
using Procedures.Definitions;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>Selects the sub-cases behind a number on the board.</summary>
/// <param name="Show">all, open, done, late, added, excluded, removed or undone; or else reached, missed, late, result, structure, undone
/// or excluded followed by a dot and an id: "late.held"</param>
/// <param name="Units">limits the list to these units</param>
public sealed record SubCaseFilter(string Show, string? Cursor = null, UnitFilter? Units = null)
{
    /// <summary>The index of one procedure that the step opens, from 0; null for all.</summary>
    public int? Opens { get; init; }

    public const string All = "all",
        Open = "open",
        Done = "done",
        Late = "late",
        Added = "added",
        Excluded = "excluded",
        Removed = "removed",
        Missed = "missed",
        Reached = "reached",
        Result = "result",
        Structure = "structure",
        Undone = "undone";
}

public sealed record ListedSubCase(SubCaseRow Row, string? Number, string? Name);

/// <summary>An open task of a case, with its assignee.</summary>
/// <param name="IsOwn">the task is assigned to the viewer</param>
/// <param name="Sheet">its place on a shared sheet; restricted work has its own page</param>
/// <param name="IsMasked">it is somebody else's restricted step, so only its neutral name is shown</param>
public sealed record OpenWork(
    WorkItemKey Key,
    string Step,
    PersonId? Assignee,
    DateOnly? Due,
    bool IsOwn,
    string? Sheet,
    bool IsMasked
);

/// <summary>Reads the lists behind the numbers of a board, page by page. It never reads a case's state.</summary>
[Singleton]
public sealed class SubCaseStore(IDatabase database)
{
    public const int CursorParts = 3;

    /// <summary>The number of days on which a plan is compared with the actual progress.</summary>
    public const int PlanDays = 5;
    private static readonly ImmutableArray<Statement> ReadPlan =
    [
        .. Enumerable
            .Range(1, Campaign.MaxMilestones)
            .Select(n => new Statement(
                $"""
                select {string.Join(
                    ", ",
                    Enumerable.Range(5, PlanDays).Select(day =>
                        $"count(case when due_{n} <= ${day} then 1 end), count(case when reached_{n} <= ${day} then 1 end)"
                    )
                )}
                from sub_cases where parent = $1 and step = $2 and unit_path >= $3 and unit_path < $4 and state in ('open', 'done', 'ended')
                """,
                [Case, Str, Str, Str, .. Enumerable.Repeat(Day, PlanDays)]
            )),
    ];
    public const int MaxDissolvedOrEnded = 200;

    // an organisation whose case ended without being done has also left the scope; somebody must give the reason
    private static readonly Statement ReadDissolvedOrEnded = new(
        $"""
        select s.organisation, o.dissolved, o.successor from sub_cases s join organisations o on o.id = s.organisation
        where s.parent = $1:case and s.step = $2:text and s.person is null and ((s.state in ('planned', 'open') and o.dissolved < $3:day) or s.state = 'ended') order by s."row" limit {MaxDissolvedOrEnded}
        """
    );
    private static readonly Statement ReadRows = new(
        "select \"row\" from sub_cases where parent = $1:case and step = $2:text"
    );
    private static readonly Statement ReadCasesWithin = new(
        "select distinct case_id from sub_cases where parent = $1:case and unit_path >= $2:text and unit_path < $3:text and case_id is not null"
    );
    private static readonly Statement ReadExcluded = new(
        "select distinct coalesce(p.name, o.name), s.reason, s.step from sub_cases s join organisations o on o.id = s.organisation left join persons p on p.id = s.person where s.parent = $1:case and s.unit_path >= $2:text and s.unit_path < $3:text and s.state = 'excluded' order by 1"
    );
    public const int PageSize = 50;
    private static readonly DateOnly Never = new(9999, 12, 31);

    private static readonly string Columns =
        $"s.\"row\", s.case_id, s.organisation, s.person, s.unit_path, s.grassroots, s.state, s.added, s.reason, s.result, s.done_on, s.late, s.next_due, s.undone_by, s.structure, s.shown, {SubCaseStatements.MilestoneColumns}, c.number, coalesce(c.subject_name, p.name)";

    private static readonly ConcurrentDictionary<(string Filter, bool ByDue), Statement> Statements = [];

    // within one commune, late cases come first; across many communes, the order is that of the tree
    private static Statement GetPageStatement(string filter, bool byDue) =>
        Statements.GetOrAdd((filter, byDue), key => new Statement(
            $"""
            select {Columns} from sub_cases s left join {CaseRows.ForViewer} c on c.id = s.case_id left join persons p on p.id = s.person
            where s.parent = $1:case and s.step = $2:text and s.unit_path >= $3:text and s.unit_path < $4:text and (c.class is null or c.{ByClass.Unrestricted} or $10:flag) and $9:day is not null and ({key.Filter}) and ($14:long is null or s."row" >> 32 = $14)
            and ($11:text is null or exists (select 1 from organisations o where o.id = s.grassroots and o.kind = $11)) and ($12:text is null or exists (select 1 from organisations o where o.id = s.grassroots and o.area = $12))
            and ($13:text is null or exists (select 1 from organisation_flags f where s.unit_path like '%/' || f.organisation || '/%' and f.flag = $13 and f.valid_from <= $9 and (f.valid_to is null or f.valid_to >= $9)))
            and {(
                key.ByDue
                    ? "(coalesce(s.next_due, $5:day) > $6:day or (coalesce(s.next_due, $5) = $6 and (s.unit_path > $7:text or (s.unit_path = $7 and s.\"row\" > $8:long))))"
                    : "$5:day >= $6:day and (s.unit_path > $7:text or (s.unit_path = $7 and s.\"row\" > $8:long))"
            )}
            order by {(key.ByDue ? "coalesce(s.next_due, $5), " : "")}s.unit_path, s."row" limit {PageSize + 1}
            """.Replace(
                "$today",
                "$9",
                StringComparison.Ordinal
            )
        ));

    /// <param name="path">the unit's path, such as "/1/12/"</param>
    /// <param name="hasAccess">the reader is one of the people with access to a restricted campaign</param>
    public async Task<(ImmutableArray<ListedSubCase> Items, string? Next)> ReadAsync(
        StoredCampaign campaign,
        Campaign settings,
        string path,
        SubCaseFilter filter,
        bool byDue,
        bool hasAccess,
        DateOnly today,
        CancellationToken cancel
    )
    {
        if (ConditionOf(filter.Show, settings) is not { } condition)
            throw RefusedQueryException.WrongValue("show");
        if (filter.Units?.MilestoneIn(settings) is { } milestone)
            condition += $" and {SubCaseStatements.HasMilestone(milestone)}";
        var (afterDue, afterPath, afterRow) =
            Cursor.Read(filter.Cursor, CursorParts) is [var due, var unit, var number]
            && Dates.ParseIsoOrNull(due) is { } day
            && long.TryParse(number, CultureInfo.InvariantCulture, out var last)
                ? (day, unit, last)
                : (DateOnly.MinValue, "", -1L);
        var call = GetPageStatement(condition, byDue)
            .With(
                campaign.Id,
                campaign.Step,
                path,
                UnitPaths.EndOf(path),
                Never,
                afterDue,
                afterPath,
                afterRow,
                today,
                hasAccess,
                filter.Units?.Kind,
                filter.Units?.Area,
                filter.Units?.Mark,
                filter.Opens is { } opens ? (long)opens : null
            );
        var rows = await database.ListAsync(call, row => Read(campaign, row), cancel);
        if (rows.Count <= PageSize)
            return ([.. rows], null);
        var lastOfPage = rows[PageSize - 1].Row;
        return (
            [.. rows.Take(PageSize)],
            Cursor.Write((lastOfPage.NextDue ?? Never).ToIso(), lastOfPage.UnitPath, lastOfPage.Row)
        );
    }

    /// <summary>Counts a unit below the grassroots organisations from its rows.</summary>
    public async Task<Tally> TallyAsync(
        StoredCampaign campaign,
        string path,
        DateOnly today,
        CancellationToken cancel,
        int? procedureIndex = null
    )
    {
        var tally = new Tally(today, procedureIndex);
        await database.ReadAsync(
            cancel,
            new Query(
                SubCaseStatements.ReadUnitCounts.With(campaign.Id, campaign.Step, path, UnitPaths.EndOf(path)),
                row => tally.Add(row.Text(0), (int)row.Long(1))
            )
        );
        return tally;
    }

    /// <summary>Counts a unit for several campaigns, by launching case and step, in the form that a <see cref="Tally"/> takes.</summary>
    public async Task<ILookup<(CaseId, string), (string Counted, int N)>> CountsAsync(
        IEnumerable<CaseId> launching,
        string path,
        CancellationToken cancel
    )
    {
        var counts = new List<((CaseId, string) Of, (string, int) One)>();
        var queries = SubCaseStatements.ReadUnitCountsOfMany.BuildQueries(
            launching,
            row => counts.Add(((row.Case(0), row.Text(1)), (row.Text(2), (int)row.Long(3)))),
            path,
            UnitPaths.EndOf(path)
        );
        await database.ReadAllAsync(queries, cancel);
        return counts.ToLookup(count => count.Of, count => count.One);
    }

    /// <summary>Returns each case's open task that is due first. Other people's restricted tasks come last.</summary>
    public async Task<IReadOnlyDictionary<CaseId, OpenWork>> FirstOpenTasksAsync(
        IReadOnlyCollection<CaseId> cases,
        PersonId viewer,
        CancellationToken cancel
    )
    {
        if (cases.Count == 0)
            return ImmutableDictionary<CaseId, OpenWork>.Empty;
        await using var db = database.Open();
        var items = await db
            .WorkItems.Where(item => cases.Contains(item.CaseId) && item.State == WorkItemRow.Open)
            .Select(item => new
            {
                item.CaseId,
                item.Step,
                item.Due,
                item.Item,
                item.SheetGroup,
                IsSecret = item.Class >= NeedToKnow.LowestRestrictedClass,
                IsOwn = db.WorkItemAssignees.Any(assignee =>
                    assignee.CaseId == item.CaseId
                    && assignee.Item == item.Item
                    && assignee.Person == viewer
                    && (assignee.Box == WorkItemAssigneeRow.Mine || assignee.Box == WorkItemAssigneeRow.Queue)
                ),
                Holder = db
                    .WorkItemAssignees.Where(assignee =>
                        assignee.CaseId == item.CaseId
                        && assignee.Item == item.Item
                        && (assignee.Box == WorkItemAssigneeRow.Mine || assignee.Box == WorkItemAssigneeRow.Queue)
                    )
                    .OrderBy(assignee => assignee.Person)
                    .Select(assignee => (PersonId?)assignee.Person)
                    .FirstOrDefault(),
            })
            .ToListAsync(cancel);
        return items
            .GroupBy(item => item.CaseId)
            .ToDictionary(
                group => group.Key,
                group =>
                    group
                        .OrderBy(item => item.IsSecret && !item.IsOwn)
                        .ThenBy(item => item.Due ?? Never)
                        .ThenBy(item => item.Item)
                        .Select(item => new OpenWork(
                            new(item.CaseId, item.Item),
                            item.Step,
                            item.Holder,
                            item.Due,
                            item.IsOwn,
                            item.IsSecret ? null : item.SheetGroup,
                            item.IsSecret && !item.IsOwn
                        ))
                        .First()
            );
    }

    private static string? ConditionOf(string show, Campaign settings)
    {
        var (kind, id) = show.Split('.', 2) is [var head, var rest] ? (head, rest) : (show, null);
        var milestone = id is null ? -1 : settings.Milestones.Select(candidate => candidate.Id).ToList().IndexOf(id);
        var n = milestone + 1;
        const string hasCase = "s.state in ('open', 'done', 'ended')";
        return (kind, id) switch
        {
            (SubCaseFilter.All, null) => "s.state in ('planned', 'open', 'done', 'ended')",
            (SubCaseFilter.Open, null) => "s.state in ('planned', 'open')",
            (SubCaseFilter.Done, null) => "s.state = 'done'",
            (SubCaseFilter.Late, null) => $"{hasCase} and (s.late or s.next_due < $today)",
            (SubCaseFilter.Added, null) => "s.added and s.state <> 'excluded'",
            (SubCaseFilter.Excluded, null) => "s.state = 'excluded'",
            (SubCaseFilter.Removed, null) => "s.state = 'removed'",
            (SubCaseFilter.Undone, null) => $"{hasCase} and s.state <> 'done' and s.undone_by is not null",
            (SubCaseFilter.Undone, not null) when IsId(id) =>
                $"{hasCase} and s.state <> 'done' and s.undone_by = '{id}'",
            (SubCaseFilter.Structure, not null)
                when settings.Structure.Index().FirstOrDefault(indexed => indexed.Item.Id == id)
                    is { Item: not null, Index: var at } => $"s.state = 'done' and (s.structure & {1 << at}) <> 0",
            (SubCaseFilter.Reached, not null) when milestone >= 0 => $"{hasCase} and s.reached_{n} is not null",
            (SubCaseFilter.Late, not null) when milestone >= 0 =>
                $"{hasCase} and (s.reached_{n} > s.due_{n} or (s.reached_{n} is null and s.due_{n} < $today))",
            (SubCaseFilter.Missed, not null) when milestone >= 0 =>
                $"{hasCase} and s.reached_{n} is null and s.due_{n} < $today",
            (SubCaseFilter.Result, not null) when IsId(id) =>
                $"{hasCase} and (s.result = '{id}' or s.result like '{id}{ResultKey.Separator}%')",
            (SubCaseFilter.Excluded, not null) when settings.Excluded.Any(named => named.Id == id) && IsId(id) =>
                $"s.state = 'excluded' and s.reason = '{id}'",
            _ => null,
        };

        // an id in a workflow has only letters, digits and hyphens
        static bool IsId(string id) => id.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-');
    }

    private static ListedSubCase Read(StoredCampaign campaign, Row row)
    {
        const int firstMilestoneColumn = 16;
        const int numberColumn = firstMilestoneColumn + Campaign.MaxMilestones * 2;
        return new(
            new SubCaseRow
            {
                Parent = campaign.Id,
                Step = campaign.Step,
                Row = row.Long(0),
                CaseId = row.CaseOrNull(1),
                Organisation = row.Organisation(2),
                Person = row.PersonOrNull(3),
                UnitPath = row.Text(4),
                Grassroots = row.Organisation(5),
                State = row.Text(6),
                Added = row.Flag(7),
                Reason = row.TextOrNull(8),
                Result = row.TextOrNull(9),
                DoneOn = row.DayOrNull(10),
                Late = row.Flag(11),
                NextDue = row.DayOrNull(12),
                UndoneBy = row.TextOrNull(13),
                Structure = row.IntOrNull(14),
                Shown = row.DecryptedTextOrNull(15),
                Milestones = SubCaseStatements.DaysOf(row, firstMilestoneColumn),
            },
            row.TextOrNull(numberColumn),
            row.IsNull(numberColumn) ? row.TextOrNull(numberColumn + 1) : row.DecryptedText(numberColumn + 1)
        );
    }

    /// <summary>
    /// How many sub-cases of a unit were due to reach a milestone by each of <see cref="PlanDays"/> days, and how many
    /// had reached it.
    /// </summary>
    public Task<(int Planned, int Reached)[]> PlanAsync(
        StoredCampaign campaign,
        int milestone,
        string path,
        DateOnly[] days,
        CancellationToken cancel
    ) =>
        database.SingleAsync(
            ReadPlan[milestone].With([campaign.Id, campaign.Step, path, UnitPaths.EndOf(path), .. days]),
            row => days.Select((_, index) => ((int)row.Long(index * 2), (int)row.Long(index * 2 + 1))).ToArray(),
            cancel
        );

    /// <summary>The first organisations of a scope that were dissolved, or whose case has ended without being done.</summary>
    public Task<List<(OrganisationId Organisation, DateOnly? Dissolved, bool HasSuccessor)>> DissolvedOrEndedAsync(
        StoredCampaign campaign,
        DateOnly today,
        CancellationToken cancel
    ) =>
        database.ListAsync(
            ReadDissolvedOrEnded.With(campaign.Id, campaign.Step, today),
            row => (row.Organisation(0), row.DayOrNull(1), !row.IsNull(2)),
            cancel
        );

    /// <summary>The keys of everybody in a scope.</summary>
    public async Task<HashSet<long>> RowsAsync(StoredCampaign campaign, CancellationToken cancel) =>
        [.. await database.ListAsync(ReadRows.With(campaign.Id, campaign.Step), row => row.Long(0), cancel)];

    /// <summary>The ids of a campaign's cases in a unit. The caller reads the cases for its viewer.</summary>
    public Task<List<CaseId>> CasesWithinAsync(CaseId launching, string path) =>
        database.ListAsync(ReadCasesWithin.With(launching, path, UnitPaths.EndOf(path)), row => row.Case(0));

    /// <summary>Returns the names of a unit's subjects who get no case of a campaign.</summary>
    public Task<List<(string Name, string? Reason, string Step)>> ExcludedWithinAsync(CaseId launching, string path) =>
        database.ListAsync(ReadExcluded.With(launching, path, UnitPaths.EndOf(path)), row =>
            (row.Text(0), row.TextOrNull(1), row.Text(2))
        );
}
