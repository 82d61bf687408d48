using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>A campaign from its launch on.</summary>
/// <param name="Id">the launching case</param>
/// <param name="Total">how many cases there were to open</param>
public sealed record StoredCampaign(
    CaseId Id,
    string Step,
    string Name,
    string Version,
    OrganisationId Organisation,
    Confidentiality Class,
    string State,
    Instant LaunchedAt,
    int Total,
    string LaunchJson,
    int Moves,
    int NotifiedMoves
)
{
    /// <summary>Parsed on first use, because most readers of a list of campaigns need none.</summary>
    public CampaignLaunched Launch => field ??= (CampaignLaunched)CaseJson.ReadEvents(LaunchJson)[0];
}

/// <summary>The few columns of a campaign that decide whether a list shows it.</summary>
/// <param name="IsReadersWork">the reader has or had work in the launching case</param>
public sealed record CampaignHead(
    CaseId Id,
    string Step,
    string Version,
    OrganisationId Organisation,
    Instant LaunchedAt,
    bool IsReadersWork
);

/// <summary>A subject in a scope whose case is not opened yet.</summary>
/// <param name="UnitPath">the subject's path when the scope was stored, or after the last move</param>
public readonly record struct PlannedRow(
    long Row,
    OrganisationId Organisation,
    PersonId? Person,
    string UnitPath,
    OrganisationId Grassroots,
    bool Added
);

/// <summary>The tables of campaigns. A board reads its data here, never from a case.</summary>
[Singleton]
public sealed class CampaignStore(IDatabase database)
{
    private static readonly Statement ReadIsAssignee = new(
        "select 1 from work_items w join work_item_assignees a on a.case_id = w.case_id and a.item = w.item where w.case_id = $1:case and w.step = $2:text and w.state = 'open' and a.person = $3:int and a.box in ('mine', 'queue') limit 1"
    );
    private static readonly ManyStatement ReadWithRowsInUnit = new(
        "select distinct c.case_id from campaigns c where c.case_id in ($keys:case) and exists (select 1 from sub_cases s where s.parent = c.case_id and s.unit_path >= $1:text and s.unit_path < $2:text)"
    );
    private static readonly Statement ReadAssignees = new(
        """
        select distinct a.person, p.name from work_items w join work_item_assignees a on a.case_id = w.case_id and a.item = w.item join persons p on p.id = a.person
        where w.case_id = $1:case and w.step = $2:text and w.state = 'open' and a.box in ('mine', 'queue') order by a.person
        """
    );

    private const string Columns =
        "case_id, step, name, definition_version, organisation, class, state, launched_at, total, launch, moves, told";

    private static readonly Statement ReadUnfinished = new(
        $"select {Columns} from campaigns where state in ('preparing', 'opening') or (moves > told and state <> 'ended') order by launched_at, case_id"
    );
    private static readonly Statement ReadRunning = new(
        $"select {Columns} from campaigns where state = 'running' order by launched_at, case_id"
    );
    private static readonly Statement ReadRunningWithin = new(
        $"""
        select {Columns} from campaigns p where state = 'running' and {ByClass.Unrestricted}
        and exists (select 1 from {CaseRows.ForSystem} c where c.id = p.case_id and {CaseRows.NotMistaken})
        and exists (select 1 from sub_cases s where s.parent = p.case_id and s.unit_path >= $1:text and s.unit_path < $2:text)
        order by launched_at desc, case_id desc
        """
    )
    {
        KeepsPlan = true,
    };
    private static readonly Statement ReadEnding = new(
        $"select {Columns} from campaigns where state in ('answered', 'withdrawn', 'discarded') order by launched_at, case_id"
    );
    private static readonly Statement ReadAnswers = new(
        "select s.organisation, p.name, s.shown, s.person from sub_cases s left join persons p on p.id = s.person where s.parent = $1:case and s.step = $2:text and s.state in ('open', 'done', 'ended') and s.shown is not null order by s.\"row\""
    )
    {
        KeepsPlan = true,
    };
    private static readonly Statement ReadAnyActive = new("select 1 from campaigns where state <> 'ended' limit 1");
    private static readonly Statement ReadForCase = new(
        $"select {Columns} from campaigns where case_id = $1:case order by step"
    );
    private static readonly ManyStatement ReadMany = new(
        $"select {Columns} from campaigns where case_id in ($keys:case)"
    );
    private static readonly Statement ReadPlanned = new(
        "select \"row\", organisation, person, unit_path, grassroots, added from sub_cases where parent = $1:case and step = $2:text and \"row\" > $3:long and \"row\" < $4:long and state = 'planned' order by \"row\" limit $5:int"
    );
    private static readonly Statement ReadOpened = new(
        "select \"row\", case_id from sub_cases where parent = $1:case and step = $2:text and \"row\" > $3:long and state in ('open', 'done') and case_id is not null order by \"row\" limit $4:int"
    );
    private static readonly Statement MarkNotified = new(
        "update campaigns set told = $3:int where case_id = $1:case and step = $2:text and told < $3"
    );
    private static readonly Statement ReadState = new(
        "select state from campaigns where case_id = $1:case and step = $2:text"
    );
    private static readonly Statement ReadLeaving = new(
        $"select s.case_id, s.reason from sub_cases s join {CaseRows.ForSystem} c on c.id = s.case_id where s.parent = $1:case and s.step = $2:text and s.state = 'removed' and c.status in ('running', 'suspended') order by s.\"row\""
    );

    private static readonly Statement ReadPreparing = new(
        "select 1 from campaigns where case_id = $1:case and step = $2:text and state = 'preparing'"
    );
    private static readonly Statement DropRows = new("delete from sub_cases where parent = $1:case and step = $2:text");
    private static readonly Statement DropCounts = new(
        "delete from sub_case_counts where parent = $1:case and step = $2:text"
    );
    private static readonly Statement MarkScopeComplete = new(
        "update campaigns set state = 'opening', total = (select count(*) from sub_cases where parent = $1:case and step = $2:text and state = 'planned') where case_id = $1 and step = $2 and state = 'preparing'"
    );
    private static readonly Statement ChangeState = new(
        "update campaigns set state = $4:text where case_id = $1:case and step = $2:text and state = $3:text"
    );
    private static readonly Statement MarkRunning = new(
        """
        update campaigns set state = 'running' where case_id = $1:case and step = $2:text and state = 'opening' and not exists (select 1 from sub_cases where parent = $1 and step = $2 and state = 'planned')
        """
    );

    private static readonly Statement ReadCounts = new(
        "select organisation, counted, n from sub_case_counts where parent = $1:case and step = $2:text and n <> 0"
    );

    // With a list of organisations in place of a range, PostgreSQL reads the counts of the whole campaign.
    private static readonly Statement ReadCountsBetween = new(
        "select organisation, counted, n from sub_case_counts where parent = $1:case and step = $2:text and organisation between $3:int and $4:int and n <> 0"
    )
    {
        KeepsPlan = true,
    };

    // covers every procedure that the step opens
    private const string OpenCounts =
        "from sub_case_counts where parent = $1:case and step = $2:text and (counted in ('planned', 'open') or counted like '_:planned' or counted like '_:open')";

    private static readonly Statement ReadOpen = new($"select coalesce(sum(n), 0) {OpenCounts}");
    private static readonly Statement ReadAnyOpen = new($"select 1 {OpenCounts} and n > 0 limit 1");

    private static readonly Statement[] ReadWaiting =
    [
        .. Enumerable
            .Range(1, Campaign.MaxMilestones)
            .Select(n => new Statement(
                $"select due_{n}, organisation, count(*) from sub_cases where parent = $1:case and step = $2:text and state in ('open', 'done') and reached_{n} is null and due_{n} is not null group by due_{n}, organisation order by due_{n}, organisation"
            )),
    ];

    private static readonly Statement InsertScopeRow = new(
        "insert into sub_cases (parent, step, \"row\", organisation, person, unit_path, grassroots, state, added, late, reason) values ($1:case, $2:text, $3:long, $4:int, $5:int, $6:text, $7:int, $8:text, $9:flag, $10:flag, $11:text)"
    )
    {
        PutsRow = true,
    };

    // skips rows that somebody is removing from the scope right now; they are read again later
    private readonly Statement readAndLockPlanned = new($"{ReadPlanned.Sql}{database.SkipLocked}", ReadPlanned.Columns);

    /// <summary>Returns the campaigns that still have cases to open, or to notify of a moved milestone.</summary>
    public Task<ImmutableArray<StoredCampaign>> UnfinishedAsync(CancellationToken cancel = default) =>
        ListAsync(ReadUnfinished.With(), cancel);

    public Task<ImmutableArray<StoredCampaign>> RunningAsync(CancellationToken cancel = default) =>
        ListAsync(ReadRunning.With(), cancel);

    /// <summary>Returns the campaigns whose cases must be ended.</summary>
    public Task<ImmutableArray<StoredCampaign>> EndingAsync(CancellationToken cancel = default) =>
        ListAsync(ReadEnding.With(), cancel);

    /// <summary>Returns the answers given so far.</summary>
    public async Task<List<GivenAnswer>> AnswersAsync(
        StoredCampaign campaign,
        OrganisationDirectory directory,
        CancellationToken cancel
    ) =>
        await database.ListAsync(
            ReadAnswers.With(campaign.Id, campaign.Step),
            row => new GivenAnswer(
                row.TextOrNull(1) ?? directory.NameOf(row.Organisation(0)),
                JsonElement.Parse(row.DecryptedText(2))
            )
            {
                Organisation = row.IntOrNull(3) is null ? row.Organisation(0) : null,
                Member = row.PersonOrNull(3),
            },
            cancel
        );

    /// <summary>Checks whether any campaign is not over yet.</summary>
    public async Task<bool> AnyActiveAsync(CancellationToken cancel) =>
        await database.AnyAsync(ReadAnyActive.With(), cancel);

    /// <summary>The steps of a case that have been launched.</summary>
    public Task<ImmutableArray<StoredCampaign>> ListForCaseAsync(CaseId @case, CancellationToken cancel = default) =>
        ListAsync(ReadForCase.With(@case), cancel);

    /// <summary>
    /// Returns the campaigns that the reader may open or that count somebody in the reader's units, the latest first. Restricted
    /// campaigns are included, so the caller must check who may know each.
    /// </summary>
    public async Task<List<CampaignHead>> LaunchedBeforeAsync(
        ReadScope scope,
        Instant launched,
        CaseId after,
        CancellationToken cancel
    )
    {
        await using var db = database.Open();
        var validCases = db.CasesVisibleTo(ReadScope.ForSystem).NotMistaken();
        var rows = db.Set<CampaignRow>()
            .Where(row => row.LaunchedAt < launched || (row.LaunchedAt == launched && row.CaseId.CompareTo(after) < 0))
            .Where(row => validCases.Any(@case => @case.Id == row.CaseId));
        if (!scope.SeesEverywhere)
        {
            var visible = db.CasesVisibleTo(scope);
            var subCasesInUnits = db.Set<SubCaseRow>()
                .Where(AccessFilter.WithinAny<SubCaseRow>(scope.UnitPaths, row => row.UnitPath));
            rows = rows.Where(row =>
                visible.Any(@case => @case.Id == row.CaseId)
                || subCasesInUnits.Any(subCase => subCase.Parent == row.CaseId)
            );
        }
        var casesWithAccess = AccessFilter.CasesWithAccess(db, scope);
        return await rows.OrderByDescending(row => row.LaunchedAt)
            .ThenByDescending(row => row.CaseId)
            .Select(row => new CampaignHead(
                row.CaseId,
                row.Step,
                row.DefinitionVersion,
                row.Organisation,
                row.LaunchedAt,
                casesWithAccess.Contains(row.CaseId)
            ))
            .ToListAsync(cancel);
    }

    /// <summary>Reads the full campaign for each head, in the same order.</summary>
    public async Task<StoredCampaign[]> ListWholeAsync(CampaignHead[] heads, CancellationToken cancel)
    {
        var found = new Dictionary<(CaseId, string), StoredCampaign>();
        var queries = ReadMany.BuildQueries(heads.Select(head => head.Id), row =>
            found[(row.Case(0), row.Text(1))] = Read(row)
        );
        await database.ReadAsync(cancel, [.. queries]);
        return [.. heads.Select(head => found.GetValueOrDefault((head.Id, head.Step))).OfType<StoredCampaign>()];
    }

    public Task<bool> IsPreparingAsync(StoredCampaign campaign, CancellationToken cancel) =>
        database.AnyAsync(ReadPreparing.With(campaign.Id, campaign.Step), cancel);

    /// <summary>Deletes the partial scope that a crashed host has left.</summary>
    public Task ClearAsync(StoredCampaign campaign, CancellationToken cancel) =>
        database.WriteAsync(
            [DropRows.With(campaign.Id, campaign.Step), DropCounts.With(campaign.Id, campaign.Step)],
            cancel
        );

    public Task AddToScopeAsync(
        StoredCampaign campaign,
        IEnumerable<ScopeSubject> block,
        OrganisationDirectory directory,
        DateOnly today,
        CancellationToken cancel
    )
    {
        // many subjects belong to the same cell
        var places = new Dictionary<OrganisationId, (string Path, OrganisationId Grassroots)>();
        var calls = JoinedCalls.Join(
            block.Select(subject =>
                InsertScopeRow.With(
                    campaign.Id,
                    campaign.Step,
                    subject.Key.Row,
                    subject.Organisation,
                    subject.Person,
                    PlaceOf(subject.Organisation).Path,
                    PlaceOf(subject.Organisation).Grassroots,
                    subject.Excluded is null ? SubCaseRow.Planned : SubCaseRow.Excluded,
                    false,
                    false,
                    subject.Excluded
                )
            )
        );
        // an incomplete scope is stored again from the start
        return database.RunRepeatableAsync(
            async transaction =>
            {
                await transaction.CommitAsync(calls);
                ValueList.ReturnToPool(calls);
                return true;
            },
            cancel
        );

        (string Path, OrganisationId Grassroots) PlaceOf(OrganisationId organisation) =>
            places.TryGetValue(organisation, out var place)
                ? place
                : places[organisation] = (
                    directory.PathAt(organisation, today),
                    SubCaseCalls.GrassrootsOf(organisation, directory, today)
                );
    }

    /// <summary>Marks the scope as complete. After this, it changes only through logged rows.</summary>
    public Task CompleteScopeAsync(StoredCampaign campaign, CancellationToken cancel) =>
        database.WriteAsync(
            [
                SubCaseStatements.LockCampaign.With(campaign.Id, campaign.Step),
                SubCaseStatements.CountNewScope.With(campaign.Id, campaign.Step),
                .. ExclusionRecordsOf(campaign),
                MarkScopeComplete.With(campaign.Id, campaign.Step),
            ],
            cancel
        );

    /// <summary>Writes a record with the reason for each subject in the scope who gets no case. This happens once, with the scope.</summary>
    private static IEnumerable<Call> ExclusionRecordsOf(StoredCampaign campaign)
    {
        if (campaign.Launch.Noted is not { } exclusionRecord)
            return [];
        var values = exclusionRecord.Values.GetRawText();
        var jsonPrefix =
            $"{values[..^1]}{(values.Length > 2 ? "," : "")}{JsonSerializer.Serialize(exclusionRecord.Reason)}:\"";
        return
        [
            SubCaseStatements.RecordExcluded.With(
                campaign.Id,
                campaign.Step,
                exclusionRecord.Record,
                campaign.LaunchedAt.Day,
                campaign.LaunchedAt,
                $"{campaign.Id}/{campaign.Step}",
                jsonPrefix,
                "\"}"
            ),
        ];
    }

    /// <summary>Marks all cases as opened. Returns false if somebody entered the scope in the meantime.</summary>
    public async Task<bool> TryMarkRunningAsync(StoredCampaign campaign, CancellationToken cancel) =>
        await database.TryWriteAsync(MarkRunning.With(campaign.Id, campaign.Step), cancel);

    /// <returns>false if the campaign is no longer in the expected state</returns>
    public async Task<bool> TryChangeStateAsync(
        StoredCampaign campaign,
        string from,
        string to,
        CancellationToken cancel = default
    ) => await database.TryWriteAsync(ChangeState.With(campaign.Id, campaign.Step, from, to), cancel);

    public async Task<string?> StateAsync(StoredCampaign campaign, CancellationToken cancel) =>
        await database.OneAsync(ReadState.With(campaign.Id, campaign.Step), row => row.Text(0), cancel);

    /// <summary>Returns the subjects whose cases of one procedure are not opened yet.</summary>
    /// <param name="lockRows">set inside the commit that opens them, to lock the rows until it ends</param>
    public async Task<List<PlannedRow>> PlannedAsync(
        Func<Query[], Task> read,
        StoredCampaign campaign,
        int procedureIndex,
        long afterRow,
        int count,
        bool lockRows
    )
    {
        var query = (lockRows ? readAndLockPlanned : ReadPlanned).With(
            campaign.Id,
            campaign.Step,
            Math.Max(afterRow, new ScopeKey(procedureIndex, 0).Row - 1),
            new ScopeKey(procedureIndex + 1, 0).Row,
            count
        );
        return await read.ListAsync<PlannedRow>(query, row =>
            new(row.Long(0), row.Organisation(1), row.PersonOrNull(2), row.Text(3), row.Organisation(4), row.Flag(5))
        );
    }

    /// <summary>Returns the cases whose subjects have left the scope and that have not been notified yet.</summary>
    public async Task<List<(CaseId Case, string Ground)>> LeavingAsync(
        StoredCampaign campaign,
        CancellationToken cancel
    ) =>
        await database.ListAsync(
            ReadLeaving.With(campaign.Id, campaign.Step),
            row => (row.Case(0), row.TextOrNull(1) ?? ""),
            cancel
        );

    /// <summary>Cases that may still reach a milestone.</summary>
    public async Task<List<(long Row, CaseId Case)>> OpenedAfterAsync(
        StoredCampaign campaign,
        long row,
        int count,
        CancellationToken cancel
    ) =>
        await database.ListAsync(
            ReadOpened.With(campaign.Id, campaign.Step, row, count),
            found => (found.Long(0), found.Case(1)),
            cancel
        );

    /// <summary>Records that all cases have been notified of the milestone moves so far.</summary>
    public Task MarkNotifiedAsync(StoredCampaign campaign, CancellationToken cancel) =>
        database.WriteAsync([MarkNotified.With(campaign.Id, campaign.Step, campaign.Moves)], cancel);

    /// <summary>Returns all counts, by grassroots organisation.</summary>
    /// <param name="procedureIndex">the index of the one procedure to count, from 0</param>
    public async Task<Dictionary<OrganisationId, Tally>> TalliesAsync(
        StoredCampaign campaign,
        DateOnly today,
        int? procedureIndex = null,
        CancellationToken cancel = default
    )
    {
        var tallies = new Dictionary<OrganisationId, Tally>();
        await database.ReadAsync(
            cancel,
            new Query(ReadCounts.With(campaign.Id, campaign.Step), row => Add(row, tallies, today, procedureIndex))
        );
        return tallies;
    }

    /// <summary>Returns the counts of the given organisations only.</summary>
    public async Task<Dictionary<OrganisationId, Tally>> TalliesAtAsync(
        StoredCampaign campaign,
        IEnumerable<OrganisationId> organisations,
        DateOnly today,
        int? procedureIndex,
        CancellationToken cancel
    )
    {
        var tallies = new Dictionary<OrganisationId, Tally>();
        var queries =
            from range in RangesOf(organisations)
            let call = ReadCountsBetween.With(campaign.Id, campaign.Step, range.First, range.Last)
            select new Query(call, row => Add(row, tallies, today, procedureIndex));
        await database.ReadAllAsync(queries, cancel);
        return tallies;
    }

    /// <summary>Joins consecutive ids. The organisations of a commune are mostly imported together, so they make few ranges.</summary>
    private static List<(int First, int Last)> RangesOf(IEnumerable<OrganisationId> organisations)
    {
        var ranges = new List<(int First, int Last)>();
        foreach (var id in organisations.Select(organisation => organisation.Value).Distinct().Order())
        {
            if (ranges is [.., var (first, last)] && id == last + 1)
                ranges[^1] = (first, id);
            else
                ranges.Add((id, id));
        }
        return ranges;
    }

    private static void Add(Row row, Dictionary<OrganisationId, Tally> tallies, DateOnly today, int? procedureIndex)
    {
        var organisation = row.Organisation(0);
        if (!tallies.TryGetValue(organisation, out var tally))
            tallies.Add(organisation, tally = new Tally(today, procedureIndex));
        tally.Add(row.Text(1), row.Int(2));
    }

    /// <summary>Returns the counts of several campaigns, by launching case and step. For each it counts what its board shows first.</summary>
    /// <param name="organisations">the organisations to count; null: one sum of all organisations, under the default id</param>
    public async Task<IReadOnlyDictionary<(CaseId, string), Dictionary<OrganisationId, Tally>>> TalliesAsync(
        IReadOnlyList<(StoredCampaign Campaign, int? Opens)> list,
        OrganisationId[]? organisations,
        DateOnly today,
        CancellationToken cancel
    )
    {
        // the usual case on a first page, which a plain statement answers at a fraction of the cost
        if (organisations is not null && list is [var (single, procedureIndex)])
            return new Dictionary<(CaseId, string), Dictionary<OrganisationId, Tally>>
            {
                [(single.Id, single.Step)] = await TalliesAtAsync(single, organisations, today, procedureIndex, cancel),
            };
        var talliesByCampaign = list.ToDictionary(
            entry => (entry.Campaign.Id, entry.Campaign.Step),
            entry => (entry.Opens, Tallies: new Dictionary<OrganisationId, Tally>())
        );
        CaseId[] ids = [.. talliesByCampaign.Keys.Select(key => key.Id)];
        string[] steps = [.. talliesByCampaign.Keys.Select(key => key.Step).Distinct()];
        await using var db = database.Open();
        var rows = db.Set<SubCaseCountRow>()
            .Where(row => ids.Contains(row.Parent) && steps.Contains(row.Step) && row.N != 0);
        if (organisations is [_, ..])
        {
            // PostgreSQL does not look up a third list in the index, but it does check a range there
            var first = organisations.Min();
            var last = organisations.Max();
            rows = rows.Where(row => row.Organisation.CompareTo(first) >= 0 && row.Organisation.CompareTo(last) <= 0);
        }
        rows = organisations is not null
            ? rows.Where(row => EF.Parameter(organisations).Contains(row.Organisation))
            : rows.GroupBy(row => new
                {
                    row.Parent,
                    row.Step,
                    row.Counted,
                })
                .Select(sameKey => new SubCaseCountRow
                {
                    Parent = sameKey.Key.Parent,
                    Step = sameKey.Key.Step,
                    Counted = sameKey.Key.Counted,
                    N = sameKey.Sum(row => row.N),
                });
        foreach (var row in await rows.ToListAsync(cancel))
        {
            if (!talliesByCampaign.TryGetValue((row.Parent, row.Step), out var found))
                continue;
            if (!found.Tallies.TryGetValue(row.Organisation, out var tally))
                found.Tallies.Add(row.Organisation, tally = new Tally(today, found.Opens));
            tally.Add(row.Counted, row.N);
        }
        return talliesByCampaign.ToDictionary(pair => pair.Key, pair => pair.Value.Tallies);
    }

    /// <summary>
    /// Counts only the sub-cases that have the given optional milestone. It reads their rows, because no sums are stored for them.
    /// </summary>
    /// <param name="path">the path of the unit that contains them</param>
    public async Task<Dictionary<OrganisationId, Tally>> TalliesAsync(
        StoredCampaign campaign,
        int milestone,
        string path,
        DateOnly today,
        int? procedureIndex,
        CancellationToken cancel
    )
    {
        var tallies = new Dictionary<OrganisationId, Tally>();
        var call = SubCaseStatements
            .ReadMilestoneCounts[milestone]
            .With(campaign.Id, campaign.Step, path, UnitPaths.EndOf(path));
        await database.ReadAsync(cancel, new Query(call, row => Add(row, tallies, today, procedureIndex)));
        return tallies;
    }

    /// <summary>Counts the sub-cases that have not reached a milestone yet, by due date and organisation.</summary>
    public async Task<List<(DateOnly Due, OrganisationId Organisation, int Count)>> WaitingAsync(
        StoredCampaign campaign,
        int milestone,
        CancellationToken cancel
    ) =>
        await database.ListAsync(
            ReadWaiting[milestone].With(campaign.Id, campaign.Step),
            row => (row.Day(0), row.Organisation(1), (int)row.Long(2)),
            cancel
        );

    /// <summary>Returns how many sub-cases the campaign still waits for.</summary>
    public async Task<int> CountOpenAsync(StoredCampaign campaign, CancellationToken cancel) =>
        await database.OneAsync(ReadOpen.With(campaign.Id, campaign.Step), row => (int)row.Long(0), cancel);

    /// <summary>Returns those of the campaigns that still wait for a sub-case.</summary>
    public async Task<HashSet<(CaseId Id, string Step)>> FilterWithOpenSubCasesAsync(
        IEnumerable<StoredCampaign> running,
        CancellationToken cancel
    )
    {
        var found = new HashSet<(CaseId, string)>();
        var queries =
            from campaign in running
            select new Query(ReadAnyOpen.With(campaign.Id, campaign.Step), _ =>
                found.Add((campaign.Id, campaign.Step))
            );
        await database.ReadAllAsync(queries, cancel);
        return found;
    }

    private async Task<ImmutableArray<StoredCampaign>> ListAsync(Call call, CancellationToken cancel) =>
        [.. await database.ListAsync(call, Read, cancel)];

    private static StoredCampaign Read(Row row) =>
        new(
            row.Case(0),
            row.Text(1),
            row.Text(2),
            row.Text(3),
            row.Organisation(4),
            (Confidentiality)row.Int(5),
            row.Text(6),
            row.Instant(7),
            row.Int(8),
            row.Text(9),
            row.Int(10),
            row.Int(11)
        );

    /// <summary>The ordinary running campaigns that count somebody in a unit, the latest first.</summary>
    public Task<ImmutableArray<StoredCampaign>> RunningWithinAsync(string path) =>
        ListAsync(ReadRunningWithin.With(path, UnitPaths.EndOf(path)), default);

    /// <summary>Checks whether this person is assigned to the launching step.</summary>
    public Task<bool> IsAssigneeAsync(StoredCampaign campaign, PersonId person, CancellationToken cancel) =>
        database.AnyAsync(ReadIsAssignee.With(campaign.Id, campaign.Step, person), cancel);

    /// <summary>Returns everybody who is assigned to the launching step.</summary>
    public Task<List<(PersonId Person, string Name)>> AssigneesAsync(
        StoredCampaign campaign,
        CancellationToken cancel
    ) =>
        database.ListAsync(ReadAssignees.With(campaign.Id, campaign.Step), row => (row.Person(0), row.Text(1)), cancel);

    /// <summary>Returns the launching cases whose campaigns count somebody in one of these units.</summary>
    public async Task<HashSet<CaseId>> FindWithRowsInUnitsAsync(
        IEnumerable<string> paths,
        IEnumerable<CaseId> launching,
        CancellationToken cancel
    )
    {
        var found = new HashSet<CaseId>();
        CaseId[] ids = [.. launching];
        var queries = paths.SelectMany(path =>
            ReadWithRowsInUnit.BuildQueries(ids, row => found.Add(row.Case(0)), path, UnitPaths.EndOf(path))
        );
        await database.ReadAllAsync(queries, cancel);
        return found;
    }

    /// <summary>Every move of a milestone, the oldest first.</summary>
    public async Task<List<MilestoneMoved>> MovesAsync(StoredCampaign campaign, CancellationToken cancel)
    {
        var entries = await database.ListAsync(
            StoredCases.ReadEntries.With(campaign.Id, int.MaxValue),
            Entries.Read,
            cancel
        );
        return
        [
            .. entries
                .SelectMany(entry => entry.Events)
                .OfType<MilestoneMoved>()
                .Where(move => move.Step == campaign.Step),
        ];
    }
}
