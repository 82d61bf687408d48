using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Running;

namespace Procedures.Api.Storage.Reports.Figures;

/// <summary>A case that a figure counts, or could count.</summary>
/// <param name="Case">null: the organisation has none yet</param>
/// <param name="Counts">what it adds to the figure: 0 or 1 out of 1; for a circulated resolution, the members reached out of those expected</param>
/// <param name="On">when it was raised, or is due</param>
public readonly record struct FigureCase(CaseId? Case, OrganisationId Organisation, FigureNumber Counts, DateOnly? On);

/// <param name="Outcome">null: the case is open</param>
public readonly record struct FigureCaseName(string Number, string Name, string? Outcome);

/// <summary>
/// Reads the cases behind the figures of a unit. A figure is the sum of the rows that its list shows. Restricted cases are never
/// included.
/// </summary>
[Singleton]
public sealed class FigureCaseStore(
    IDatabase database,
    CampaignStore campaigns,
    OverdueTaskStore overdueTasks,
    ReferenceDataCache referenceData
)
{
    private static readonly ManyStatement ReadNames = new(
        $"select id, number, subject_name, outcome from {CaseRows.ForAnybody} c where id in ($keys:case)"
    );

    /// <summary>How many years before a period to look for campaigns. A task may be due long after its campaign began.</summary>
    private const int YearsBack = 2;

    private static readonly string InScope = "s.state in ('open', 'done', 'ended')";

    // "+ 0" makes the database search by procedure, which has few cases; by opening day it would read all cases of these years
    private const string OpenedAt = "(c.opened_at + 0)";

    // a lapsed case stays in the denominator, so that closing it improves no figure
    private const string NotWithdrawn = $"(c.status <> 'withdrawn' or c.outcome = '{ClosingReasons.Lapsed}')";

    // an answered proposal waits only for the next meeting, where the answer is announced; an accusation was never sent to the level above
    private static readonly Statement ReadProposals = new(
        $"""
        select c.id, c.organisation, c.opened_at,
            case when c.status = 'finished' or exists (select 1 from work_items w where w.case_id = c.id and w.outcome = $6:text) then 1 else 0 end
        from {CaseRows.ForAnybody} c where c.procedure = $1:text and {OpenedAt} >= $2:long and {OpenedAt} < $3:long and (c.unit_path || '') >= $4:text and (c.unit_path || '') < $5:text
        and {NotWithdrawn} and (c.outcome is null or c.outcome <> $7:text)
        """
    );

    private static readonly string OfCampaigns =
        $"from {CaseRows.ForAnybody} c join campaigns p on p.case_id = c.id join sub_cases s on s.parent = p.case_id and s.step = p.step where c.procedure = $1:text and {OpenedAt} >= $2:long and {OpenedAt} < $3:long and s.unit_path >= $4:text and s.unit_path < $5:text and p.{ByClass.Unrestricted} and {InScope}";

    private static readonly Statement ReadTasks = new(
        $"select s.case_id, s.organisation, s.state, s.done_on, s.result, p.definition_version, p.step, {SubCaseStatements.MilestoneColumns} {OfCampaigns}"
    );

    // an answer has one milestone; an organisation that is due and has not answered has reached no members
    private static readonly Statement ReadCirculations = new(
        $"""
        select c.id, c.organisation, s.due_1, s.shown, case when s.reached_1 is null then 0 else 1 end, count(*)
        {OfCampaigns} and {NotWithdrawn} and s.due_1 >= $6:day and s.due_1 <= $7:day
        group by 1, 2, 3, 4, 5
        """
    );

    private static readonly Statement ReadCongresses = new(
        $"select s.case_id, s.organisation, s.state, s.done_on from sub_cases s where s.parent = $1:case and s.step = $2:text and s.unit_path >= $3:text and s.unit_path < $4:text and (s.state = 'planned' or {InScope}) and s.\"row\" >= $5:long and s.\"row\" < $6:long"
    );

    /// <summary>Whether a figure counts cases.</summary>
    public static bool CountsCases(string figure) =>
        figure
            is Figure.Proposals
                or Figure.Informed
                or Figure.Tasks
                or Figure.TasksInTime
                or Figure.Congresses
                or Figure.LateTransfers;

    /// <summary>Returns the cases of each figure. A figure that cannot be known for the period is missing.</summary>
    /// <param name="path">the unit's own path</param>
    /// <param name="onlyFigure">null: all figures that count cases</param>
    public async Task<IReadOnlyDictionary<string, IReadOnlyList<FigureCase>>> ListAsync(
        string path,
        FigurePeriod period,
        DateOnly today,
        string? onlyFigure = null,
        CancellationToken cancel = default
    )
    {
        var found = new Dictionary<string, IReadOnlyList<FigureCase>>();
        var queries = new List<Query>();
        var definitions = referenceData.Current.Definitions;
        object[] range =
        [
            Instant.StartOf(period.First.AddYears(-YearsBack)),
            Instant.StartOf(period.Last.AddDays(1)),
            path,
            UnitPaths.EndOf(path),
        ];
        if (RowsIfWanted(Figure.Proposals) is { } proposals)
            foreach (var (procedure, feed) in definitions.Feeds(FigureFeed.Proposals))
                queries.Add(
                    new(
                        ReadProposals.With(
                            procedure,
                            Instant.StartOf(period.First),
                            range[1],
                            path,
                            range[3],
                            feed.Counts ?? "",
                            feed.LeavesOut ?? ""
                        ),
                        row =>
                            proposals.Add(new(row.Case(0), row.Organisation(1), new(row.Int(3), 1), row.Instant(2).Day))
                    )
                );
        var tasks = RowsIfWanted(Figure.Tasks);
        var inTime = RowsIfWanted(Figure.TasksInTime);
        if (tasks is not null || inTime is not null)
            foreach (var (procedure, feed) in definitions.Feeds(FigureFeed.Tasks))
                queries.Add(
                    new(ReadTasks.With([procedure, .. range]), row => AddTask(row, feed, period, tasks, inTime))
                );
        var circulations = new Dictionary<CaseId, FigureCase>();
        if (RowsIfWanted(Figure.Informed) is not null)
            foreach (var procedure in definitions.ProceduresFeeding(FigureFeed.Informed))
                queries.Add(
                    new(ReadCirculations.With([procedure, .. range, period.First, period.Last]), row =>
                        AddCirculation(row, circulations)
                    )
                );
        await database.ReadAllAsync(queries, cancel);
        if (found.ContainsKey(Figure.Informed))
            found[Figure.Informed] = [.. circulations.Values];
        if (onlyFigure is null or Figure.Congresses && await CongressesAsync(path, period, cancel) is { } congresses)
            found[Figure.Congresses] = congresses;
        // lateness is known only for today, not for other days
        if (onlyFigure is null or Figure.LateTransfers && period.Last == today)
            found[Figure.LateTransfers] = await LateTransfersAsync(path, today, cancel);
        return found;

        List<FigureCase>? RowsIfWanted(string figure)
        {
            if (onlyFigure is not null && onlyFigure != figure)
                return null;
            var rows = new List<FigureCase>();
            found[figure] = rows;
            return rows;
        }
    }

    /// <summary>Calculates a figure from its rows.</summary>
    public static FigureNumber NumberOf(string figure, IReadOnlyList<FigureCase> rows) =>
        figure == Figure.LateTransfers ? new(rows.Count) : FigureNumber.Sum(rows.Select(row => row.Counts));

    /// <summary>Returns the late transfers, each with the earliest day on which something in it was due.</summary>
    private async Task<IReadOnlyList<FigureCase>> LateTransfersAsync(
        string path,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var transfers = referenceData.Current.Definitions.ProceduresFeeding(FigureFeed.Transfers);
        return
        [
            .. (await overdueTasks.WithinAsync(path, today, cancel))
                .Where(item => transfers.Contains(item.Procedure))
                .DistinctBy(item => item.Case.Id)
                .Select(item => new FigureCase(item.Case.Id, item.Case.Organisation, new(1), item.Due)),
        ];
    }

    private void AddTask(
        Row row,
        FigureFeed feed,
        FigurePeriod period,
        List<FigureCase>? tasks,
        List<FigureCase>? inTime
    )
    {
        const int firstMilestoneColumn = 7;
        if (
            referenceData.Current.Definitions.Find(row.Text(5))?.Nodes.GetValueOrDefault(row.Text(6))?.Campaign
            is not { } campaign
        )
            return;
        var milestone = campaign.Milestones.ToList().FindIndex(milestone => milestone.Due is not null);
        if (milestone < 0 || row.DayOrNull(firstMilestoneColumn + milestone * 2) is not { } due || !period.Covers(due))
            return;
        var isDone = row.Text(2) == "done" && row.DayOrNull(3) <= period.Last;
        tasks?.Add(new(row.CaseOrNull(0), row.Organisation(1), new(isDone ? 1 : 0, 1), due));
        if (isDone)
            inTime?.Add(
                new(
                    row.CaseOrNull(0),
                    row.Organisation(1),
                    new(ResultKey.Read(row.TextOrNull(4) ?? "").Result == feed.Counts ? 1 : 0, 1),
                    due
                )
            );
    }

    private static void AddCirculation(Row row, Dictionary<CaseId, FigureCase> circulations)
    {
        var circulation = row.Case(0);
        var cells = row.Long(5);
        using var shown = JsonDocument.Parse(row.DecryptedTextOrNull(3) ?? "{}");
        var reached = Value.GetValue(shown.RootElement, "reached").Whole ?? 0;
        var expected = Value.GetValue(shown.RootElement, "expected").Whole ?? 0;
        var rowCounts = new FigureNumber(row.Int(4) == 0 ? 0 : reached * cells, expected * cells);
        circulations[circulation] = circulations.TryGetValue(circulation, out var before)
            ? before with
            {
                Counts = FigureNumber.Sum([before.Counts, rowCounts]),
            }
            : new(circulation, row.Organisation(1), rowCounts, row.Day(2));
    }

    /// <summary>
    /// Returns the cells that are in a congress campaign, and whether each has held its congress by the period's end.
    /// For each cell, the latest campaign that covers it counts. Null if there was no campaign.
    /// </summary>
    private async Task<IReadOnlyList<FigureCase>?> CongressesAsync(
        string path,
        FigurePeriod period,
        CancellationToken cancel
    )
    {
        var directory = referenceData.Current.Directory;
        List<FigureCase>? cells = null;
        var covered = new HashSet<OrganisationId>();
        foreach (var (head, campaign, procedureIndex) in await CongressCampaignsAsync(period, cancel))
        {
            var unit = campaign.Adopts ? head.Organisation : directory.Root;
            var unitPath = directory.PathAt(unit, head.LaunchedAt.Day);
            var coversAll = unit == directory.Root || path.StartsWith(unitPath, StringComparison.Ordinal);
            if (!coversAll && !unitPath.StartsWith(path, StringComparison.Ordinal) || covered.Contains(unit))
                continue;
            if (await campaigns.ListWholeAsync([head], cancel) is not [var stored] || stored.Class.IsNeedToKnow())
                continue;
            var call = ReadCongresses.With(
                stored.Id,
                stored.Step,
                path,
                UnitPaths.EndOf(path),
                new ScopeKey(procedureIndex, 0).Row,
                new ScopeKey(procedureIndex + 1, 0).Row
            );
            var found = await database.ListAsync(call, CongressOf, cancel);
            (cells ??= []).AddRange(found.Where(cell => !covered.Contains(cell.Organisation)));
            if (coversAll)
                break;
            covered.UnionWith(directory.WithinAt(unit, head.LaunchedAt.Day));
        }
        return cells;

        FigureCase CongressOf(Row row)
        {
            var held = row.Text(2) == "done" ? row.DayOrNull(3) : null;
            return new(row.CaseOrNull(0), row.Organisation(1), new(held <= period.Last ? 1 : 0, 1), held);
        }
    }

    /// <summary>
    /// Returns the campaigns of cells' congresses that were launched by the end of a period, the latest first. Each
    /// comes with the index of its congress procedure.
    /// </summary>
    private async Task<IEnumerable<(CampaignHead Head, Campaign Campaign, int Opens)>> CongressCampaignsAsync(
        FigurePeriod period,
        CancellationToken cancel
    )
    {
        var definitions = referenceData.Current.Definitions;
        var congresses = definitions.ProceduresFeeding(FigureFeed.Congresses);
        var end = Instant.StartOf(period.Last.AddDays(1));
        return from head in await campaigns.LaunchedBeforeAsync(
                ReadScope.ForSystem,
                end,
                new CaseId(Guid.Empty),
                cancel
            )
            let campaign = definitions.Find(head.Version)?.Nodes.GetValueOrDefault(head.Step)?.Campaign
            where campaign is not null
            let opens = campaign.Opens.ToList().FindIndex(opened => congresses.Contains(opened.Procedure))
            where opens >= 0
            select (head, campaign, opens);
    }

    /// <summary>Number, subject and outcome of cases that a figure counts.</summary>
    public async Task<Dictionary<CaseId, FigureCaseName>> NamesAsync(IEnumerable<CaseId> ids, CancellationToken cancel)
    {
        var names = new Dictionary<CaseId, FigureCaseName>();
        var queries = ReadNames.BuildQueries(ids, row =>
            names[row.Case(0)] = new(row.Text(1), row.DecryptedText(2), row.TextOrNull(3))
        );
        await database.ReadAllAsync(queries, cancel);
        return names;
    }
}
