using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Cases.WorkItems;

/// <summary>
/// Reads a person's inbox with the counts of all tabs, in one round trip. Open work is read completely, because one
/// person has a limited amount, and it is searched, counted and grouped by texts that no table holds. Done work grows
/// for ever and is read page by page.
/// </summary>
[Singleton]
public sealed class InboxStore(IDatabase database, ReferenceDataCache referenceData)
{
    /// <summary>The most words of a search that are used.</summary>
    private const int MaxWords = 4;

    private const string Columns =
        "c.id, c.number, c.procedure, c.definition_version, c.subject_name, c.organisation, w.item, w.version, w.step, w.due, w.statutory, w.returned, w.claimed_by, w.opened_at, w.done_at, w.outcome, c.search, w.sheet_group, w.part, w.class, c.status, c.subject_person";

    // this mark before the lost posts says that restricted work is left out too
    private const string UnrestrictedOnly = "!";

    // work that came through a post ends with that post, whether done or waiting; $2 holds the posts that the person has lost
    private static readonly string HasAccess = HasAccessSql("a");
    private static readonly string HasAccessToDone = $"""
        ({OwnWorkStatement.NothingLost} or (($2 not like '{UnrestrictedOnly}%' or w.{ByClass.Unrestricted})
        and not exists (select 1 from work_item_assignees a where a.case_id = w.case_id and a.item = w.item and a.person = $1 and not {HasAccess})))
        """;

    private const string DraftAt =
        "(select d.at from drafts d where d.case_id = w.case_id and d.item = w.item and d.person = $1)";

    // Work that waits for others: the open items of cases in which the person has done something, except the person's own. Secret items are
    // included only if the person knows of them.
    private static readonly string WaitsForOthers = $"""
        w.state = 'open' and w.case_id in (select w.case_id from work_items w where w.done_by = $1 and {HasAccessToDone})
        and not exists (select 1 from work_item_assignees a where a.case_id = w.case_id and a.item = w.item and a.person = $1 and a.box in ('mine', 'queue'))
        and (w.{ByClass.Unrestricted} or exists (select 1 from work_item_assignees a join work_items s on s.case_id = a.case_id and s.item = a.item where a.case_id = w.case_id and a.person = $1 and {HasAccess} and s.{ByClass.NeedToKnow}))
        """;

    private static readonly OwnWorkStatement Counts = new(
        $"select a.box, a.returned, count(*) from work_item_assignees a where a.person = $1 and a.box in ('mine', 'queue') and {HasAccess} group by a.box, a.returned"
    );
    private static readonly OwnWorkStatement CountWaiting = new(
        $"select count(*) from work_items w where {WaitsForOthers}"
    );
    private static readonly OwnWorkStatement CountDone = new(
        $"select count(*) from work_items w where w.done_by = $1 and {HasAccessToDone}"
    );

    private static readonly OwnWorkStatement Mine = BuildAssignedStatement("a.box = 'mine'");
    private static readonly OwnWorkStatement Queue = BuildAssignedStatement("a.box = 'queue'");
    private static readonly OwnWorkStatement MineAndQueue = BuildAssignedStatement("a.box in ('mine', 'queue')");
    private static readonly OwnWorkStatement OnSheets = BuildAssignedStatement(
        "a.box in ('mine', 'queue') and w.state = 'open' and w.sheet_group >= $3 and w.sheet_group < $4",
        Str,
        Str
    );
    private static readonly OwnWorkStatement Returned = BuildAssignedStatement(
        "a.box in ('mine', 'queue') and a.returned"
    );
    private static readonly OwnWorkStatement Waiting = new(
        $"select {Columns}, null, null, null from work_items w join {CaseRows.ForViewer} c on c.id = w.case_id where {WaitsForOthers}"
    );
    private static readonly Statement Done = new(
        $"""
        select {Columns}, null, null, null from work_items w join {CaseRows.ForViewer} c on c.id = w.case_id
        where w.done_by = $1 and {HasAccessToDone} and w.done_at <= $4 and (w.done_at < $4 or w.case_id > $5 or (w.case_id = $5 and w.item > $6))
        and (c.search like '{DataCipher.TextMark}%' or {string.Join(
            " and ",
            Enumerable.Range(7, MaxWords).Select(number => $"c.search like ${number} escape '\\'")
        )})
        order by w.done_at desc, w.case_id, w.item limit $3
        """,
        [Int, Str, Int, Long, Case, Int, .. Enumerable.Repeat(Str, MaxWords)]
    );

    private static readonly OwnWorkStatement OnSheet = new(
        $"select 1 from work_items w join work_item_assignees a on a.case_id = w.case_id and a.item = w.item where w.sheet_group = $3 and w.state = 'open' and a.person = $1 and a.box in ('mine', 'queue') and {HasAccess} limit 1",
        Str
    );

    private static readonly Statement SubjectName = new(
        $"select c.subject_name from {CaseRows.ForViewer} c where c.id = $1:case and exists (select 1 from work_item_assignees a where a.case_id = $1 and a.person = $2:int)"
    );

    private static readonly ManyStatement CampaignNames = new(
        $"select case_id, name from campaigns where case_id in ($keys:case) and {ByClass.Unrestricted} order by case_id, step"
    );

    private static readonly Statement DoneBy = new(
        "select done_by from work_items where case_id = $1:case and item = $2:int"
    );

    // work that others must not know of is not counted either
    private static readonly ManyStatement Workload = BuildWorkloadStatement("'mine'"),
        WorkloadWithQueue = BuildWorkloadStatement("'mine', 'queue'");

    private static readonly Statement[] Assignees =
    [
        BuildAssigneesStatement(16),
        BuildAssigneesStatement(50),
        BuildAssigneesStatement(200),
    ];

    // the few items come first: "cross join" stops SQLite from starting with the large table
    private static Statement BuildAssigneesStatement(int items) =>
        new(
            $"""
            with k (case_id, item) as (values {string.Join(
                ", ",
                Enumerable.Range(0, items).Select(pair => $"(${(pair * 2) + 1}, ${(pair * 2) + 2})")
            )})
            select a.person, coalesce(p.name, ''), a.role, a.organisation, a.how, (select min(u.user_name) from accounts u where u.person = a.person and u.enabled), a.case_id, a.item
            from k cross join work_item_assignees a left join persons p on p.id = a.person where a.case_id = k.case_id and a.item = k.item and a.box <> 'past' order by a.person
            """,
            [.. Enumerable.Repeat<Column[]>([Case, Int], items).SelectMany(pair => pair)]
        );

    /// <summary>Returns all items of a box, unordered. For done work it returns the last 200.</summary>
    public Task<InboxListing> ReadAsync(ReadScope scope, InboxBox box, CancellationToken cancel = default) =>
        box == InboxBox.Done
            ? DoneAsync(scope, size: 200, cancel: cancel)
            : ReadAsync(scope, StatementFor(box).With(scope), int.MaxValue, cancel);

    /// <summary>Returns everything that the person can act on, unordered: their own work and the queue of their posts.</summary>
    public Task<InboxListing> MineAndQueueAsync(ReadScope scope) =>
        ReadAsync(scope, MineAndQueue.With(scope), int.MaxValue, CancellationToken.None);

    /// <summary>Returns the person's open work on an organisation's sheets of one name, in any campaign and on any day.</summary>
    public async Task<ImmutableArray<InboxEntry>> OnSheetsAsync(
        ReadScope scope,
        string sheet,
        OrganisationId organisation
    )
    {
        var first = new SheetKey(sheet, organisation, On: null).ToString();
        // "/" sorts directly after ".", so it ends the range
        var rows = await database.ListAsync(OnSheets.With(scope, first, $"{first}/"), Read);
        return await WithLimitsAsync([.. rows], default);
    }

    /// <summary>Returns the person's done work, the latest first.</summary>
    /// <param name="words">parts of number or name</param>
    public async Task<InboxListing> DoneAsync(
        ReadScope scope,
        string? words = null,
        string? cursor = null,
        int size = 50,
        CancellationToken cancel = default
    )
    {
        var (at, @case, item) =
            Cursor.Read(cursor, 3) is [var time, var id, var number]
            && long.TryParse(time, CultureInfo.InvariantCulture, out var last)
            && Guid.TryParse(id, out var key)
            && int.TryParse(number, CultureInfo.InvariantCulture, out var itemNumber)
                ? (last, new CaseId(key), itemNumber)
                : (long.MaxValue, default, 0);
        size = Cursor.ClampSize(size);
        var page = await ReadAsync(
            scope,
            Done.With([
                scope.Person,
                LostPostsOf(scope),
                size + 1,
                at,
                @case,
                item,
                .. SearchPatterns.Create(words).Concat(Enumerable.Repeat("%", MaxWords)).Take(MaxWords),
            ]),
            size,
            cancel
        );
        // SQL cannot search encrypted text, so those rows are filtered here
        return database.Cipher.IsOn
            ? page with
            {
                Items = [.. page.Items.Where(entry => SearchPatterns.Match(words, entry.Search))],
            }
            : page;
    }

    private async Task<InboxListing> ReadAsync(ReadScope scope, Call call, int size, CancellationToken cancel)
    {
        var counts = new InboxCounts(0, 0, 0, 0, 0);
        var rows = ImmutableArray.CreateBuilder<InboxEntry>();
        await database.ReadAsync(
            cancel,
            new Query(Counts.With(scope), row => counts = WithBox(counts, row)),
            new Query(CountWaiting.With(scope), row => counts = counts with { Waiting = row.Int(0) }),
            new Query(CountDone.With(scope), row => counts = counts with { Done = row.Int(0) }),
            new Query(call, row => rows.Add(Read(row)))
        );
        var next =
            rows.Count > size && rows[size - 1] is { DoneAt: { } at } last
                ? Cursor.Write(at.Milliseconds, last.Case, last.WorkItem)
                : null;
        var entries = await WithLimitsAsync([.. rows.Take(size)], cancel);
        return new(entries, counts, next);
    }

    /// <summary>Adds a row of <see cref="Counts"/>.</summary>
    private static InboxCounts WithBox(InboxCounts counts, Row row)
    {
        var items = row.Int(2);
        var areMine = row.Text(0) == "mine";
        var areReturned = row.Flag(1);
        return counts with
        {
            Mine = counts.Mine + (areMine ? items : 0),
            Queue = counts.Queue + (areMine ? 0 : items),
            Returned = counts.Returned + (areReturned ? items : 0),
        };
    }

    private async Task<ImmutableArray<InboxEntry>> WithLimitsAsync(InboxEntry[] entries, CancellationToken cancel)
    {
        var running = entries.Where(IsRunning).Select(WorkOf);
        var limits = await ListedLimits.ReadAsync(database, referenceData.Current, running, cancel);
        return [.. entries.Select(WithLimit)];

        InboxEntry WithLimit(InboxEntry entry) =>
            IsRunning(entry) ? entry with { Binding = limits.Compute(WorkOf(entry)).Binding } : entry;

        static bool IsRunning(InboxEntry entry) => entry is { DoneAt: null, IsSuspended: false };

        static ListedWork WorkOf(InboxEntry entry) =>
            new(entry.Case, entry.DefinitionVersion, entry.WorkItem, entry.Step, entry.Due, entry.Statutory);
    }

    /// <summary>Checks whether the person has work waiting on a shared sheet.</summary>
    public async Task<bool> HasWorkOnSheetAsync(ReadScope scope, SheetKey sheet, CancellationToken cancel = default) =>
        await database.AnyAsync(OnSheet.With(scope, sheet.ToString()), cancel);

    /// <summary>Returns the subject's name of a case in which the person has or had work.</summary>
    public async Task<string?> SubjectNameAsync(ReadScope scope, CaseId @case, CancellationToken cancel = default) =>
        scope.HidesRestricted
            ? null
            : await database.OneAsync(SubjectName.With(@case, scope.Person), row => row.DecryptedText(0), cancel);

    /// <summary>Returns the names of several campaigns, except restricted ones.</summary>
    public async Task<IReadOnlyDictionary<CaseId, string>> CampaignNamesAsync(
        IEnumerable<CaseId> campaignCases,
        CancellationToken cancel = default
    )
    {
        var names = new Dictionary<CaseId, string>();
        await database.ReadAllAsync(
            CampaignNames.BuildQueries(campaignCases, row => names.TryAdd(row.Case(0), row.Text(1))),
            cancel
        );
        return names;
    }

    /// <summary>Who did a task. The caller checks access first.</summary>
    public async Task<PersonId?> DoneByAsync(CaseId @case, int item, CancellationToken cancel = default) =>
        await database.OneAsync(DoneBy.With(@case, item), row => row.PersonOrNull(0), cancel);

    /// <summary>Counts each person's unshared tasks, and the overdue ones among them. Restricted tasks are left out.</summary>
    public Task<IReadOnlyDictionary<PersonId, (int Items, int Late)>> WorkloadsAsync(
        IEnumerable<PersonId> people,
        DateOnly today,
        CancellationToken cancel = default
    ) => WorkloadsAsync(Workload, people, today, cancel);

    /// <summary>Returns the same counts, including work in the queues of their posts.</summary>
    public Task<IReadOnlyDictionary<PersonId, (int Items, int Late)>> WorkloadsWithQueueAsync(
        IEnumerable<PersonId> people,
        DateOnly today,
        CancellationToken cancel = default
    ) => WorkloadsAsync(WorkloadWithQueue, people, today, cancel);

    private async Task<IReadOnlyDictionary<PersonId, (int Items, int Late)>> WorkloadsAsync(
        ManyStatement load,
        IEnumerable<PersonId> people,
        DateOnly today,
        CancellationToken cancel
    )
    {
        // a person without work has no row
        var loads = people.Distinct().ToDictionary(person => person, _ => (0, 0));
        var queries = load.BuildQueries(loads.Keys, row => loads[row.Person(0)] = (row.Int(1), row.Int(2)), today);
        await database.ReadAllAsync(queries, cancel);
        return loads;
    }

    /// <summary>Who has these open items, with their sign-in names; an item that nobody has is left out. The caller checks access first.</summary>
    public async Task<ILookup<(CaseId Case, int Item), InboxAssignee>> AssigneesAsync(
        IEnumerable<(CaseId Case, int Item)> items,
        CancellationToken cancel = default
    )
    {
        var found = new List<((CaseId, int) Key, InboxAssignee Assignee)>();
        var queries = items
            .Distinct()
            .Chunk(Assignees[^1].Columns.Length / 2)
            .Select(chunk =>
            {
                var statement = Assignees.First(assignee => assignee.Columns.Length / 2 >= chunk.Length);
                // pad the list with item -1, which never exists
                return new Query(
                    statement.With([
                        .. chunk
                            .Concat(Enumerable.Repeat((chunk[0].Case, -1), statement.Columns.Length / 2 - chunk.Length))
                            .SelectMany(item => new object[] { item.Item1, item.Item2 }),
                    ]),
                    row => found.Add(((row.Case(6), row.Int(7)), AssigneeOf(row)))
                );
            })
            .ToArray();
        await database.ReadAllAsync(queries, cancel);
        return found.ToLookup(pair => pair.Key, pair => pair.Assignee);
    }

    private static InboxAssignee AssigneeOf(Row row) =>
        new(row.Person(0), row.Text(1), row.Text(2), row.Organisation(3), row.Text(4), row.TextOrNull(5));

    /// <summary>
    /// Returns the lost posts as text, such as "|clerk@12|". A mark in front says that restricted work is left out too. The text is empty
    /// for nearly everybody, and then nothing is compared.
    /// </summary>
    internal static string LostPostsOf(ReadScope scope)
    {
        var posts = string.Concat(scope.LostPosts.Select(post => $"|{post.Role}@{post.Organisation}|"));
        return scope.HidesRestricted ? UnrestrictedOnly + posts : posts;
    }

    /// <summary>
    /// Returns the condition that the person still holds the post through which the work came, and may read it. <see cref="LostPostsOf"/> is
    /// parameter $2.
    /// </summary>
    /// <param name="assignee">the alias of the table</param>
    internal static string HasAccessSql(string assignee) =>
        $"""
            ({OwnWorkStatement.NothingLost} or (
                ({assignee}.how = '{WorkItemAssigneeRow.ByName}' or $2 not like '%|' || {assignee}.role || '@' || {assignee}.organisation || '|%')
                and ($2 not like '{UnrestrictedOnly}%' or exists (
                    select 1 from work_items k where k.case_id = {assignee}.case_id and k.item = {assignee}.item and k.{ByClass.Unrestricted}))))
            """;

    private static ManyStatement BuildWorkloadStatement(string boxes) =>
        new(
            $"""
            select a.person, count(*), coalesce(sum(case when w.due < $1:day then 1 else 0 end), 0) from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item
            where a.person in ($keys:int) and a.box in ({boxes}) and w.{ByClass.Unrestricted} group by a.person
            """
        );

    private static OwnWorkStatement StatementFor(InboxBox box) =>
        box switch
        {
            InboxBox.Queue => Queue,
            InboxBox.Waiting => Waiting,
            InboxBox.Returned => Returned,
            _ => Mine,
        };

    private static OwnWorkStatement BuildAssignedStatement(string condition, params Column[] others) =>
        new(
            $"""
            select {Columns}, a.role, a.how, {DraftAt} from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item join {CaseRows.ForViewer} c on c.id = a.case_id
            where a.person = $1 and {condition} and {HasAccess}
            """,
            others
        );

    private static InboxEntry Read(Row row) =>
        new(
            row.Case(0),
            row.Text(1),
            row.Text(2),
            row.Text(3),
            row.DecryptedText(4),
            row.DecryptedText(16),
            row.Organisation(5),
            row.Int(6),
            row.Int(7),
            row.Text(8),
            row.TextOrNull(22),
            row.TextOrNull(23),
            row.DayOrNull(9),
            row.Flag(10),
            row.Flag(11),
            row.PersonOrNull(12),
            row.Instant(13),
            row.InstantOrNull(14),
            row.TextOrNull(15),
            row.InstantOrNull(24)
        )
        {
            Class = (Confidentiality)row.Int(19),
            Sheet = SheetKey.Read(row.TextOrNull(17)),
            Part = row.TextOrNull(18),
            IsSuspended = row.Text(20) == "suspended",
            Subject = row.RevealedPersonOrNull(21),
        };
}
