using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Campaigns;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>
/// The SQL of campaigns. The count keys of a sub-case are defined here once, for one case, a block, a moving unit and the whole campaign.
/// The keys are its state, "added", "r.&lt;result&gt;" and "x.&lt;reason&gt;". Milestone n has "m.n" (reached), "l.n" (reached late) and
/// "w.n.&lt;day&gt;" (not reached, due on that day). "late" and "next.&lt;day&gt;" give the number of cases that are late at all. So the
/// board of any day is a sum of short rows. Every writer updates the key "" first, so two writers in one commune run one after the other.
/// If a step opens several procedures, the keys of all but the first have the procedure's index as a prefix, such as "1:".
/// </summary>
internal static class SubCaseStatements
{
    private static readonly int[] Milestones = [.. Enumerable.Range(1, Campaign.MaxMilestones)];

    /// <summary>The columns of all milestones.</summary>
    public static readonly string MilestoneColumns = string.Join(", ", Milestones.Select(n => $"due_{n}, reached_{n}"));

    private const string StatesWithCase = "('open', 'done', 'ended')";
    private const int MilestoneOffset = 6;

    private static readonly string CountKey = $"""
        case k.i when 0 then '' when 1 then s.state
        when 2 then case when s.added and s.state <> 'excluded' then 'added' end
        when 3 then case when s.result is not null and s.state in {StatesWithCase} then 'r.' || s.result end
        when 4 then case when s.state = 'excluded' then 'x.' || coalesce(s.reason, '') end
        when 5 then case when s.state not in {StatesWithCase} then null when s.late then 'late' when s.next_due is not null then 'next.' || cast(s.next_due as varchar(10)) end
        when 6 then case when s.state = 'done' and s.structure is not null then 's.' || cast(s.structure as varchar(10)) end
        when 7 then case when s.state in ('open', 'ended') and s.undone_by is not null then 'u.' || s.undone_by end
        {string.Join('\n', Milestones.Select(n =>
            $"""
            when {MilestoneOffset + n * 2} then case when s.state not in {StatesWithCase} then null when s.reached_{n} is not null then 'm.{n}' when s.due_{n} is not null then 'w.{n}.' || cast(s.due_{n} as varchar(10)) end
            when {MilestoneOffset + n * 2 + 1} then case when s.state in {StatesWithCase} and s.reached_{n} > s.due_{n} then 'l.{n}' end
            """))}
        end
        """;

    // the empty key is shared by all procedures
    private const string PrefixedKey =
        "case when opens = 0 or counted = '' then counted else cast(opens as varchar(10)) || ':' || counted end as counted";

    private static readonly string Numbers = NumbersTo(MilestoneOffset + Campaign.MaxMilestones * 2 + 1);

    // a list of values, because PostgreSQL plans each branch of a union separately
    private static string NumbersTo(int last)
    {
        var rows = Enumerable.Range(0, last + 1).Select(number => $"({number})");
        return $"select column1 as i from (values {string.Join(", ", rows)}) numbers";
    }

    // a planned row has only a state and perhaps "added", so the other keys are skipped; at a launch most rows are planned
    private static Statement BuildCountStatement(int sign, string condition, params Column[] columns) =>
        new(
            $"""
            insert into sub_case_counts (parent, step, organisation, counted, n)
            select parent, step, grassroots, counted, cast({sign} * count(*) as integer) from
            (select parent, step, grassroots, {PrefixedKey} from (select s.parent, s.step, s.grassroots, s."row" >> 32 as opens, {CountKey} as counted from sub_cases s cross join ({Numbers}) k where {condition} and (k.i <= 2 or s.state <> 'planned')) two where counted is not null) one
            where counted is not null group by parent, step, grassroots, counted order by parent, step, grassroots, counted
            on conflict (parent, step, organisation, counted) do update set n = sub_case_counts.n + excluded.n
            """,
            columns
        );

    private const string OfCase = "s.case_id = $1",
        OfRows = "s.parent = $1 and s.step = $2 and s.\"row\" >= $3 and s.\"row\" <= $4",
        OfUnit = "s.parent = $1 and s.unit_path = $2",
        OfAll = "s.parent = $1 and s.step = $2";

    public static readonly Statement CountCase = BuildCountStatement(1, OfCase, Case),
        UncountCase = BuildCountStatement(-1, OfCase, Case);
    public static readonly ManyStatement CountCases = new(BuildCountStatement(1, "s.case_id in ($keys:case)").Sql)
    {
        KeepsPlan = true,
    };
    public static readonly ManyStatement UncountCases = new(BuildCountStatement(-1, "s.case_id in ($keys:case)").Sql)
    {
        KeepsPlan = true,
    };
    public static readonly Statement CountRows = BuildCountStatement(1, OfRows, Case, Str, Long, Long),
        UncountRows = BuildCountStatement(-1, OfRows, Case, Str, Long, Long);

    /// <summary>Adds to the stored counts an amount that the caller has calculated: see <see cref="SubCaseCount"/>.</summary>
    public static readonly Statement AddCount = new(
        """
        insert into sub_case_counts (parent, step, organisation, counted, n) values ($1:case, $2:text, $3:int, $4:text, $5:int)
        on conflict (parent, step, organisation, counted) do update set n = sub_case_counts.n + excluded.n
        """
    )
    {
        PutsRow = true,
    };

    public static readonly Statement CountUnit = BuildCountStatement(1, OfUnit, Case, Str),
        UncountUnit = BuildCountStatement(-1, OfUnit, Case, Str);

    /// <summary>
    /// Counts a newly stored scope, in which each subject is planned or has a reason for getting no case. Similar rows are grouped first,
    /// because all other writers wait for this.
    /// </summary>
    public static readonly Statement CountNewScope = new(
        $"""
        insert into sub_case_counts (parent, step, organisation, counted, n)
        select $1:case, $2:text, grassroots, counted, cast(sum(n) as integer) from (select grassroots, n, {PrefixedKey} from
        (select grassroots, opens, n, case k.i when 0 then '' when 1 then state when 2 then case when state = 'excluded' then 'x.' || coalesce(reason, '') end end as counted from
        (select grassroots, "row" >> 32 as opens, state, reason, count(*) as n from sub_cases s where {OfAll} group by 1, 2, 3, 4) alike cross join ({NumbersTo(
            2
        )}) k) two where counted is not null) one
        where true group by grassroots, counted order by grassroots, counted
        on conflict (parent, step, organisation, counted) do update set n = sub_case_counts.n + excluded.n
        """
    );

    /// <summary>
    /// Reads the counts of one unit without storing them. It serves units below the grassroots organisations, which have no stored sums.
    /// </summary>
    public static readonly Statement ReadUnitCounts = new(
        $"""
        select counted, count(*) from (select {PrefixedKey} from (select s."row" >> 32 as opens, {CountKey} as counted from sub_cases s cross join ({Numbers}) k where s.parent = $1:case and s.step = $2:text and s.unit_path >= $3:text and s.unit_path < $4:text) two) one
        where counted is not null group by counted
        """
    );

    /// <summary>Reads the counts of one unit for several campaigns.</summary>
    public static readonly ManyStatement ReadUnitCountsOfMany = new(
        $"""
        select parent, step, counted, count(*) from (select parent, step, {PrefixedKey} from (select s.parent, s.step, s."row" >> 32 as opens, {CountKey} as counted from sub_cases s cross join ({Numbers}) k where s.parent in ($keys:case) and s.unit_path >= $1:text and s.unit_path < $2:text) two) one
        where counted is not null group by parent, step, counted
        """
    );

    /// <summary>Returns the condition that a sub-case has a milestone: it has a due date for it, or has reached it.</summary>
    public static string HasMilestone(int milestone) =>
        $"(s.due_{milestone + 1} is not null or s.reached_{milestone + 1} is not null)";

    /// <summary>Reads the counts of only the sub-cases that have a milestone, by grassroots organisation.</summary>
    public static readonly ImmutableArray<Statement> ReadMilestoneCounts =
    [
        .. Enumerable
            .Range(0, Campaign.MaxMilestones)
            .Select(milestone => new Statement(
                $"""
                select grassroots, counted, count(*) from (select grassroots, {PrefixedKey} from (select s.grassroots, s."row" >> 32 as opens, {CountKey} as counted from sub_cases s cross join ({Numbers}) k where {OfAll} and s.unit_path >= $3 and s.unit_path < $4 and {HasMilestone(
                    milestone
                )}) two) one
                where counted is not null group by grassroots, counted
                """,
                Case,
                Str,
                Str,
                Str
            )),
    ];

    /// <summary>
    /// Reads the differences between the stored counts and the counts calculated from the rows of all campaigns. A single statement sees
    /// one consistent moment, even during writes. A campaign that is still preparing is left out: its rows are counted when the last of
    /// them is written.
    /// </summary>
    public static readonly Statement ReadMismatches = new(
        $"""
        select parent, step, grassroots, counted, cast(sum(n) as integer) from
        (select parent, step, grassroots, counted, 1 as n from (select parent, step, grassroots, {PrefixedKey} from (select s.parent, s.step, s.grassroots, s."row" >> 32 as opens, {CountKey} as counted from sub_cases s cross join ({Numbers}) k) two) one where counted is not null
        union all select parent, step, organisation, counted, -n from sub_case_counts) both_sides
        where not exists (select 1 from campaigns c where c.case_id = both_sides.parent and c.step = both_sides.step and c.state = 'preparing')
        group by parent, step, grassroots, counted having sum(n) <> 0 order by parent, step, grassroots, counted
        """
    );

    /// <summary>Locks a sub-case's row before it is recounted.</summary>
    public static readonly Statement LockCase = new("update sub_cases set state = state where case_id = $1:case");
    public static readonly ManyStatement LockCases = new(
        "update sub_cases set state = state where case_id in ($keys:case)"
    )
    {
        KeepsPlan = true,
    };
    public static readonly Statement LockRows = new(
        "update sub_cases set state = state where parent = $1:case and step = $2:text and \"row\" >= $3:long and \"row\" <= $4:long"
    );
    public static readonly Statement LockUnit = new(
        "update sub_cases set state = state where parent = $1:case and unit_path = $2:text"
    );

    // a subject who was removed from the scope stays removed, whatever the case does
    public static readonly Statement Put = new(
        $"""
        insert into sub_cases (parent, step, "row", case_id, organisation, person, unit_path, grassroots, state, result, done_on, late, next_due, added, undone_by, structure, shown, {MilestoneColumns})
        values ({string.Join(", ", Enumerable.Range(1, 17 + Campaign.MaxMilestones * 2).Select(n => $"${n}"))})
        on conflict (parent, step, "row") do update set case_id = excluded.case_id, organisation = excluded.organisation, unit_path = excluded.unit_path, grassroots = excluded.grassroots,
        state = case when sub_cases.state = 'removed' then 'removed' else excluded.state end, result = excluded.result, done_on = excluded.done_on, late = excluded.late, next_due = excluded.next_due,
        undone_by = excluded.undone_by, structure = excluded.structure, shown = excluded.shown,
        {string.Join(", ", Milestones.Select(n => $"due_{n} = excluded.due_{n}, reached_{n} = excluded.reached_{n}"))}
        """,
        [
            Case,
            Str,
            Long,
            Case,
            Int,
            Int,
            Str,
            Int,
            Str,
            Str,
            Day,
            Flag,
            Day,
            Flag,
            Str,
            Int,
            Str,
            .. Enumerable.Repeat(Day, Campaign.MaxMilestones * 2),
        ]
    )
    {
        PutsRow = true,
    };

    /// <summary>
    /// Stores a new case in a planned row. There is one statement for each number of milestones. Later results are not set yet. The row's
    /// place in the tree is left unchanged, so its indexes are not touched: see <see cref="MoveRow"/>.
    /// </summary>
    private static readonly ImmutableArray<Statement> Begin =
    [
        .. Enumerable
            .Range(0, Campaign.MaxMilestones + 1)
            .Select(milestones =>
            {
                string[] days =
                [
                    .. Enumerable.Range(1, milestones).SelectMany(n => new[] { $"due_{n}", $"reached_{n}" }),
                ];
                string[] columns =
                [
                    "parent",
                    "step",
                    "\"row\"",
                    "case_id",
                    "organisation",
                    "person",
                    "unit_path",
                    "grassroots",
                    "state",
                    "late",
                    "next_due",
                    "added",
                    .. days,
                ];
                return new Statement(
                    $"""
                    insert into sub_cases ({string.Join(", ", columns)}) values ({string.Join(
                        ", ",
                        columns.Select((_, at) => $"${at + 1}")
                    )})
                    on conflict (parent, step, "row") do update set state = case when sub_cases.state = 'removed' then 'removed' else excluded.state end,
                    {string.Join(
                        ", ",
                        columns.Where(column =>
                            column is "case_id" or "late" or "next_due" || days.Contains(column)
                        ).Select(column => $"{column} = excluded.{column}")
                    )}
                    """,
                    [
                        Case,
                        Str,
                        Long,
                        Case,
                        Int,
                        Int,
                        Str,
                        Int,
                        Str,
                        Flag,
                        Day,
                        Flag,
                        .. Enumerable.Repeat(Day, days.Length),
                    ]
                )
                {
                    PutsRow = true,
                };
            }),
    ];

    /// <summary>Moves a row whose case was opened at another place in the tree than planned.</summary>
    public static readonly Statement MoveRow = new(
        "update sub_cases set organisation = $4:int, unit_path = $5:text, grassroots = $6:int where parent = $1:case and step = $2:text and \"row\" = $3:long"
    );

    // "added" marks a subject who was not included at the launch, not one who was removed and comes back
    /// <summary>Adds a subject to the scope, or adds it again.</summary>
    public static readonly Statement Plan = new(
        $"""
        insert into sub_cases (parent, step, "row", organisation, person, unit_path, grassroots, state, added, late) values ($1:case, $2:text, $3:long, $4:int, $5:int, $6:text, $7:int, 'planned', true, false)
        on conflict (parent, step, "row") do update set state = 'planned', added = sub_cases.added or sub_cases.state = 'excluded', reason = null, case_id = null, result = null, done_on = null, late = false, next_due = null, undone_by = null, structure = null, shown = null,
        {string.Join(
            ", ",
            Milestones.Select(n => $"due_{n} = null, reached_{n} = null")
        )}, organisation = excluded.organisation, unit_path = excluded.unit_path, grassroots = excluded.grassroots
        """
    );

    public static readonly Statement Remove = new(
        "update sub_cases set state = 'removed', reason = $4:text where parent = $1:case and step = $2:text and \"row\" = $3:long"
    );

    /// <summary>Stops counting a case that goes on without this campaign.</summary>
    public static readonly Statement Leave = new(
        "update sub_cases set reason = case when state = 'removed' then reason else 'other' end, state = 'removed' where parent = $1:case and step = $2:text and \"row\" = $3:long and case_id = $4:case"
    );

    /// <summary>Marks a planned subject as getting no case after all.</summary>
    public static readonly Statement Exclude = new(
        "update sub_cases set state = 'excluded', reason = $4:text where parent = $1:case and step = $2:text and \"row\" = $3:long"
    );

    public static readonly Statement ReadScopeState = new(
        $"select s.state, s.done_on, c.number from sub_cases s left join {CaseRows.ForSystem} c on c.id = s.case_id where s.parent = $1:case and s.step = $2:text and s.\"row\" = $3:long"
    );

    public static readonly Statement MoveUnit = new(
        "update sub_cases set unit_path = $3:text, grassroots = $4:int where parent = $1:case and unit_path = $2:text"
    );

    public static readonly Statement Launch = new(
        """
        insert into campaigns (case_id, step, name, definition_version, organisation, class, state, launched_at, total, launch, moves, told) values ($1:case, $2:text, $3:text, $4:text, $5:int, $6:int, 'preparing', $7:long, 0, $8:text, 0, 0)
        on conflict (case_id, step) do nothing
        """
    );

    public static readonly Statement MoveMilestone = new(
        "update campaigns set launch = $3:text, moves = moves + 1 where case_id = $1:case and step = $2:text"
    );

    public static readonly Statement ReadLaunch = new(
        "select launch from campaigns where case_id = $1:case and step = $2:text"
    );

    /// <summary>Marks a running campaign as having more cases to open or to end.</summary>
    public static readonly Statement Reopen = new(
        "update campaigns set state = 'opening' where case_id = $1:case and step = $2:text and state = 'running'"
    );

    /// <summary>Resumes a campaign whose case has returned to its step. The open sub-cases are waited for again.</summary>
    public static readonly Statement Resume = new(
        "update campaigns set state = 'running' where case_id = $1:case and step = $2:text and state = 'ended'"
    );

    /// <summary>Annuls the register's records that say who got no case and why.</summary>
    public static readonly Statement AnnulExcluded = new(
        """
        insert into records (kind, person, organisation, unit_path, valid_from, recorded_at, cause, state, replaces, data)
        select r.kind, r.person, r.organisation, r.unit_path, r.valid_from, $2:long, r.cause, 'annulled', r.id, r.data from records r
        where r.cause = $1:text and r.state is null and not exists (select 1 from records n where n.replaces = r.id)
        """
    );

    /// <summary>
    /// Writes a record in the register for everybody who gets no case, with the reason, unless another campaign has
    /// already written one.
    /// </summary>
    public static readonly Statement RecordExcluded = new(
        """
        insert into records (kind, person, organisation, unit_path, valid_from, recorded_at, cause, data)
        select $3:text, person, case when person is null then organisation end, unit_path, $4:day, $5:long, $6:text, $7:text || reason || $8:text from sub_cases where parent = $1:case and step = $2:text and state = 'excluded' and reason is not null
        and not exists (select 1 from records r where r.person = sub_cases.person and r.kind = $3 and r.state is null and substr(r.data, 1, length($7)) = $7 and not exists (select 1 from records n where n.replaces = r.id))
        and exists (select 1 from campaigns where case_id = $1 and step = $2 and state = 'preparing') order by "row"
        """
    );

    /// <summary>Locks the campaign before its scope is closed.</summary>
    public static readonly Statement LockCampaign = new(
        "update campaigns set state = state where case_id = $1:case and step = $2:text"
    );

    public static readonly Statement End = new(
        "update campaigns set state = 'ended' where case_id = $1:case and step = $2:text and state not in ('answered', 'withdrawn', 'discarded')"
    );

    /// <summary>Ends a campaign with a state that makes its cases end too.</summary>
    public static readonly Statement EndWithSubCases = new(
        "update campaigns set state = $3:text where case_id = $1:case and step = $2:text"
    );

    /// <summary>Reads the columns of <see cref="MilestoneColumns"/>, starting at the given column.</summary>
    public static ImmutableArray<MilestoneDay> DaysOf(Row row, int first) =>
        [
            .. Enumerable
                .Range(0, Campaign.MaxMilestones)
                .Select(n => new MilestoneDay(row.DayOrNull(first + n * 2), row.DayOrNull(first + n * 2 + 1))),
        ];

    public static Call BuildPutCall(SubCaseRow row) =>
        Put.With([
            row.Parent,
            row.Step,
            row.Row,
            row.CaseId,
            row.Organisation,
            row.Person,
            row.UnitPath,
            row.Grassroots,
            row.State,
            row.Result,
            row.DoneOn,
            row.Late,
            row.NextDue,
            row.Added,
            row.UndoneBy,
            row.Structure,
            AnswerStore.ShownOf(row),
            .. DatesOf(row, Campaign.MaxMilestones),
        ]);

    /// <summary>Returns the call that stores the row of a case that has just been opened.</summary>
    public static Call BuildBeginCall(SubCaseRow row)
    {
        if (row is not { Result: null, DoneOn: null, UndoneBy: null, Structure: null, Shown: null })
            return BuildPutCall(row);
        return Begin[row.Milestones.Length]
            .With([
                row.Parent,
                row.Step,
                row.Row,
                row.CaseId,
                row.Organisation,
                row.Person,
                row.UnitPath,
                row.Grassroots,
                row.State,
                row.Late,
                row.NextDue,
                row.Added,
                .. DatesOf(row, row.Milestones.Length),
            ]);
    }

    /// <summary>The due date and the date reached of each milestone, padded with nulls.</summary>
    private static object?[] DatesOf(SubCaseRow row, int milestones)
    {
        var dates = new object?[milestones * 2];
        for (var n = 0; n < Math.Min(milestones, row.Milestones.Length); n++)
            (dates[n * 2], dates[n * 2 + 1]) = (row.Milestones[n].Due, row.Milestones[n].Reached);
        return dates;
    }
}
