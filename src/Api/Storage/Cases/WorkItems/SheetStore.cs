using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Definitions;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Cases.WorkItems;

/// <summary>An open row of a shared sheet, with its case as whoever has the row sees it.</summary>
/// <param name="Draft">what the assignee has typed on the task's own page</param>
public sealed record SheetWork(CaseState State, WorkItem Item, Draft? Draft);

/// <summary>Work that is no longer on a person's sheet.</summary>
/// <param name="State">only the data of the case's row, unless the work is still open</param>
/// <param name="IsDone">null if it is still open and belongs to somebody else</param>
public sealed record FormerSheetRow(CaseState State, WorkItem Item, bool? IsDone, PersonId? DoneBy);

/// <summary>Somebody else who has typed into a sheet and not sent it.</summary>
public sealed record SheetTypist(PersonId Person, string Name, Instant At);

/// <summary>The progress of one part of a sitting.</summary>
/// <param name="All">cases that have or had work on it</param>
/// <param name="Open">those that still have</param>
/// <param name="Since">when the first work came to it</param>
public sealed record SheetProgress(SheetKey Sheet, int All, int Open, Instant Since);

/// <summary>Shared sheets, read as a whole: a committee's list has thousands of rows.</summary>
[Singleton]
public sealed class SheetStore(IDatabase database, ReferenceDataCache referenceData)
{
    /// <summary>Below this number of states, one thread reads faster than several.</summary>
    private const int ParallelThreshold = 60;

    private static readonly OwnWorkStatement Rows = new(
        $"""
        select w.item, {StoredCases.StateSql("c")}, d.data, d.version, d.at,
        (select max(s.class) from work_item_assignees b join work_items s on s.case_id = b.case_id and s.item = b.item where b.case_id = w.case_id and b.person = $1 and {InboxStore.HasAccessSql(
            "b"
        )}), w.case_id
        from work_items w join work_item_assignees a on a.case_id = w.case_id and a.item = w.item join {CaseRows.ForViewer} c on c.id = w.case_id
        left join drafts d on d.case_id = w.case_id and d.item = w.item and d.person = $1
        where w.sheet_group = $3 and w.state = 'open' and a.person = $1 and a.box in ('mine', 'queue') and {InboxStore.HasAccessSql(
            "a"
        )}
        """,
        Str
    );

    // a person may know of work that they had on a sheet
    private static readonly ManyStatement ReadFormerRows = new(
        $"""
        select w.step, w.version, w.state, w.done_by, w.opened_at, case when w.state = 'open' then {StoredCases.StateSql(
            "c"
        )} end, c.procedure, c.definition_version, c.number, c.organisation, c.subject_kind, c.subject_person, c.subject_name, w.case_id, w.item
        from work_items w join {CaseRows.ForViewer} c on c.id = w.case_id
        where w.case_id in ($keys) and w.{ByClass.Unrestricted} and exists (select 1 from work_item_assignees a where a.case_id = w.case_id and a.item = w.item and a.person = $1 and a.box = 'past' and {InboxStore.HasAccessSql(
            "a"
        )})
        """,
        Case,
        Int,
        Str
    )
    {
        KeepsPlan = true,
    };

    // only the name of another assignee is shown; both people see the sheet
    private static readonly Statement Typists = new(
        """
        select distinct d.person, p.name, d.at from work_items w join work_item_assignees a on a.case_id = w.case_id and a.item = w.item
        join sheet_drafts d on d.person = a.person and d.sheet_group = w.sheet_group join persons p on p.id = d.person
        where w.sheet_group = $2:text and w.state = 'open' and a.person <> $1:int and d.at >= $3:long order by d.at desc limit 3
        """
    )
    {
        KeepsPlan = true,
    };

    private static readonly Statement Progress = new(
        $"""
        select count(distinct w.case_id), count(distinct case when w.state = 'open' then w.case_id end), min(w.opened_at), w.sheet_group
        from sub_cases s join work_items w on w.case_id = s.case_id
        where s.parent = $1:case and s.unit_path >= $2:text and s.unit_path < $3:text and w.sheet_group like $4:text and w.{ByClass.Unrestricted} group by w.sheet_group
        """
    )
    {
        KeepsPlan = true,
    };

    // matches a sheet and the sheets of the days to which its rows were postponed
    private const string OnAnyDay = "w.sheet_group >= $1:text and w.sheet_group < $2:text";

    private static readonly Statement Waiting = new(
        $"select w.case_id, w.step, w.sheet_group, w.item, w.version from work_items w where {OnAnyDay} and w.state = 'open' and w.{ByClass.Unrestricted}"
    );

    private static readonly Statement DoneInCampaign = new(
        $"""
        select w.case_id, w.step, w.sheet_group from sub_cases s join work_items w on w.case_id = s.case_id
        where s.parent = $3:case and s.unit_path >= $4:text and s.unit_path < $5:text and {OnAnyDay} and w.state = 'done' and w.{ByClass.Unrestricted}
        and exists (select 1 from {CaseRows.ForSystem} o where o.id = $3 and o.period is null)
        """
    );

    // a year has one quota, whichever campaigns its cases came from
    private static readonly Statement InPeriod = new(
        $"""
        select w.case_id, w.step, w.state, w.item, w.version from {CaseRows.ForSystem} o join {CaseRows.ForSystem} c on c.procedure = o.procedure and c.period = o.period join work_items w on w.case_id = c.id
        where o.id = $3:case and c.unit_path >= $4:text and c.unit_path < $5:text and {OnAnyDay} and w.state in ('open', 'done') and w.{ByClass.Unrestricted}
        """
    );

    /// <summary>Returns the person's open rows on the sheet, unordered.</summary>
    /// <param name="filter">selects rows by case and task; null selects all</param>
    public async Task<IReadOnlyList<SheetWork>> ReadAsync(
        ReadScope scope,
        SheetKey sheet,
        Func<CaseId, int, bool>? filter = null,
        CancellationToken cancel = default
    )
    {
        var found = new List<(int Item, byte[] State, Draft? Draft, bool SeesRestrictedSteps)>();
        await database.ReadAsync(cancel, new Query(Rows.With(scope, sheet.ToString()), row =>
            {
                if (filter?.Invoke(row.Case(6), row.Int(0)) != false)
                    found.Add(
                        (
                            row.Int(0),
                            row.DecryptedBytes(1),
                            row.DecryptedTextOrNull(2) is { } typed
                                ? new Draft(JsonElement.Parse(typed), row.Int(3), row.Instant(4))
                                : null,
                            ((Confidentiality)row.Int(5)).IsNeedToKnow()
                        )
                    );
            }));
        var definitions = referenceData.Current.Definitions;
        return found.Count <= ParallelThreshold
            ? [.. found.Select(ToSheetWork)]
            : [.. found.AsParallel().Select(ToSheetWork)];

        SheetWork ToSheetWork((int Item, byte[] State, Draft? Draft, bool SeesRestrictedSteps) row)
        {
            var state = StoredCases.Read(row.State);
            if (!row.SeesRestrictedSteps)
                state = Redaction.ApplyFor(state, Redaction.VersionsOf(state, definitions), scope.Person);
            return new(state, state.WorkItems[row.Item], row.Draft);
        }
    }

    /// <summary>Returns what became of work that the person no longer has on a sheet, in one read. Restricted work is left out.</summary>
    public async Task<IReadOnlyList<FormerSheetRow>> FormerRowsAsync(
        ReadScope scope,
        IReadOnlyCollection<(CaseId Case, int Item)> items,
        CancellationToken cancel = default
    )
    {
        var found = new List<FormerSheetRow>(items.Count);
        var wanted = items.ToHashSet();
        var cases = items.Select(item => item.Case);
        await database.ReadAllAsync(
            ReadFormerRows.BuildQueries(cases, AddIfWanted, scope.Person, InboxStore.LostPostsOf(scope)),
            cancel
        );
        return found;

        void AddIfWanted(Row row)
        {
            if (wanted.Contains((row.Case(13), row.Int(14))))
                found.Add(FormerRowOf(row));
        }
    }

    private static FormerSheetRow FormerRowOf(Row row)
    {
        var opened = row.Instant(4);
        var organisation = row.Organisation(9);
        var kind = row.Text(10);
        var item = row.Int(14);
        var state = StoredCases.StateOf(row, 5)
            ?? new CaseState
            {
                Id = row.Case(13),
                Procedure = row.Text(6),
                DefinitionVersion = row.Text(7),
                Number = row.Text(8),
                Organisation = organisation,
                OpenedAt = opened,
                EventDate = opened.Day,
                Subject = new Subject(
                    kind,
                    row.RevealedPersonOrNull(11),
                    kind == Subject.OrganisationKind ? organisation : null,
                    row.DecryptedText(12)
                ),
            };
        var work = state.WorkItems.GetValueOrDefault(item)
            ?? new WorkItem
            {
                Id = item,
                Step = row.Text(0),
                Token = 0,
                Version = row.Int(1),
                Assignees = [],
                OpenedAt = opened,
                OpenedOn = opened.Day,
            };
        bool? isDone = row.Text(2) == "open" ? null : row.Text(2) == "done";
        return new(state, work, isDone, row.PersonOrNull(3));
    }

    /// <summary>
    /// Returns the cases that have or had work on a sheet, on any day and with any assignee, each with its step. They are for counting, not
    /// for showing.
    /// </summary>
    /// <param name="path">the path of the organisation whose sheet it is</param>
    /// <param name="similarCases">work counts in any campaign if it has the same procedure and period as one of these cases</param>
    /// <param name="except">open work that is left out while it has this version</param>
    public async Task<IReadOnlyList<(CaseState State, string Step)>> ListCasesToCountAsync(
        SheetKey sheet,
        string path,
        IEnumerable<CaseId> similarCases,
        IReadOnlySet<(CaseId Case, int Item, int Version)> except,
        CancellationToken cancel = default
    )
    {
        var found = new HashSet<(CaseId Case, string Step)>();
        var excluded = new HashSet<(CaseId Case, string Step)>();
        var list = sheet with { On = null };
        // "/" sorts directly after ".", so it ends the range
        var first = list.ToString();
        var last = $"{list}/";
        var end = UnitPaths.EndOf(path);
        void Add(Row row, HashSet<(CaseId, string)> to)
        {
            if (row.Text(2) is var key && (key == first || SheetKey.Read(key)?.Campaign == list.Campaign))
                to.Add((row.Case(0), row.Text(1)));
        }
        void AddOfPeriod(Row row)
        {
            var isExcepted = row.Text(2) == "open" && except.Contains((row.Case(0), row.Int(3), row.Int(4)));
            (isExcepted ? excluded : found).Add((row.Case(0), row.Text(1)));
        }
        Call[] done = list.Campaign is { } campaign ? [DoneInCampaign.With(first, last, campaign, path, end)] : [];
        var ofAnyCampaign = list with { Campaign = null };
        var ofPeriod = similarCases.Select(id => InPeriod.With($"{ofAnyCampaign}", $"{ofAnyCampaign}/", id, path, end));
        // open work is read first, so that work finished between the reads is not missed
        await database.ReadAsync(
            cancel,
            [
                new Query(Waiting.With(first, last), row =>
                    Add(row, except.Contains((row.Case(0), row.Int(3), row.Int(4))) ? excluded : found)
                ),
                .. done.Select(call => new Query(call, row => Add(row, found))),
                .. ofPeriod.Select(call => new Query(call, AddOfPeriod)),
            ]
        );
        found.ExceptWith(excluded);
        var states = await StoredCases.ReadAsync(database.Reader(cancel), found.Select(entry => entry.Case));
        return [.. found.Select(entry => (states[entry.Case], entry.Step))];
    }

    /// <summary>Returns up to three other people who have saved a draft of the sheet since that time, the latest first.</summary>
    public async Task<IReadOnlyList<SheetTypist>> TypistsAsync(
        PersonId except,
        SheetKey sheet,
        Instant since,
        CancellationToken cancel = default
    ) =>
        await database.ListAsync(
            Typists.With(except, sheet.ToString(), since),
            row => new SheetTypist(row.Person(0), row.Text(1), row.Instant(2)),
            cancel
        );

    /// <summary>
    /// Returns the progress of these sheets of one campaign, in the order in which their work came. Sheets without work are left out.
    /// </summary>
    /// <param name="path">the path of the organisation whose sheets they are</param>
    public async Task<IReadOnlyList<SheetProgress>> ProgressAsync(
        CaseId campaign,
        string path,
        IReadOnlyCollection<SheetKey> sheets,
        CancellationToken cancel = default
    )
    {
        if (sheets.Count == 0)
            return [];
        var ofOrganisation = $"%.{sheets.First().Organisation}.%";
        var counted = await database.ListAsync(
            Progress.With(campaign, path, UnitPaths.EndOf(path), ofOrganisation),
            row => (All: row.Int(0), Open: row.Int(1), Since: row.Instant(2), Sheet: row.Text(3)),
            cancel
        );
        var found =
            from sheet in sheets
            join count in counted on sheet.ToString() equals count.Sheet
            select new SheetProgress(sheet, count.All, count.Open, count.Since);
        return [.. found.OrderBy(part => part.Since.Milliseconds)];
    }
}
