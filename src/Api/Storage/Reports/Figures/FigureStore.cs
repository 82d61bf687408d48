using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Meetings;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Reports.Figures;

/// <summary>How regularly the cells of a unit hold their meetings.</summary>
/// <param name="Keeping">the cells that met every month and held a thematic meeting every quarter, out of those that owed all these
/// meetings</param>
public sealed record CellMeetingCounts(FigureNumber Keeping)
{
    /// <summary>The cells that <see cref="Keeping"/> counts: those that owed all meetings, and whether each held them.</summary>
    public ImmutableArray<(OrganisationId Cell, bool Keeps)> Owing { get; init; } = [];
}

/// <summary>The status of a meeting that a cell had to hold.</summary>
public enum OwedState
{
    /// <summary>It can still be entered.</summary>
    Open,

    /// <summary>It can still be entered, but its deadline has passed.</summary>
    Overdue,
    Held,
    Missed,

    /// <summary>Its case ended in another way, which does not count against the cell.</summary>
    Ended,
}

/// <summary>The regular meeting that a cell owed for a month.</summary>
public sealed record OwedMeeting(string CellPath, OwedState State)
{
    public bool IsHeld => State is OwedState.Held;

    public bool IsMissed => State is OwedState.Missed;

    public bool IsOpen => State is OwedState.Open or OwedState.Overdue;

    public bool IsMissedOrOverdue => State is OwedState.Missed or OwedState.Overdue;
}

/// <summary>The organisations' profiles on a date, and the number of seats that their congresses had set.</summary>
public sealed record OrganisationProfiles(
    IReadOnlyDictionary<OrganisationId, CellProfile> Profiles,
    IReadOnlyDictionary<OrganisationId, int> Seats
);

/// <summary>Counts a unit's cases and records in the database. Restricted cases are never counted.</summary>
[Singleton]
public sealed class FigureStore(IDatabase database, OverdueTaskStore overdueTasks, ReferenceDataCache referenceData)
{
    // forces the index of periods: with a plain unit_path the database would use that column's index and read every case
    private const string UnindexedPath = "(unit_path || '')";

    private static readonly string FromMeetingCases =
        $"from {CaseRows.ForAnybody} c where procedure in ($keys:text) and period >= $1:text and period <= $2:text and {UnindexedPath} >= $3:text and {UnindexedPath} < $4:text and (outcome is null or outcome <> '{PeriodEnds.OutOfScope}')";

    // grouped by cell: a cell that was founded later, or was dissolved, did not owe all meetings
    private static readonly ManyStatement ReadHeld = new(
        $"select {UnindexedPath}, count(distinct period), count(distinct case when outcome = '{PeriodMeeting.Held}' then period end) {FromMeetingCases} group by {UnindexedPath}"
    );
    private static readonly ManyStatement ReadPeriods = new($"select distinct period {FromMeetingCases}");

    // Reads only the index by period. One row for the whole month is much quicker than one for each cell:
    // it holds the cells' paths, and one digit for the state of each.
    private static readonly Statement ReadMonth = new(
        $"""
        select string_agg(unit_path, ' '), string_agg(case
            when outcome = '{PeriodMeeting.Held}' then '{OwedState.Held:D}'
            when outcome is null then '{OwedState.Open:D}'
            when outcome in ('{PeriodEnds.NotHeld}', '{PeriodEnds.NoEntry}', '{ClosingReasons.Lapsed}') then '{OwedState.Missed:D}'
            else '{OwedState.Ended:D}' end, '')
        from {CaseRows.ForAnybody} c
        where procedure = $1:text and period = $2:text and unit_path >= $3:text and unit_path < $4:text
            and (outcome is null or outcome <> '{PeriodEnds.OutOfScope}')
        """
    )
    {
        KeepsPlan = true,
    };

    // the latest row counts; a replaced row is left out, whether or not its replacement counts
    private static readonly ManyStatement ReadProfiles = new(
        $"""
        select r.kind, r.organisation, r.data from records r
        where r.kind in ('{RecordKinds.Profile}', '{RecordKinds.Congress}') and r.valid_from <= $1:day and (r.valid_to is null or r.valid_to >= $1) and r.organisation in ($keys:int)
        and (r.state is null or r.state = '{RegisterRecord.UnderReview}') and not exists (select 1 from records n where n.replaces = r.id and n.valid_from <= $1) order by r.valid_from, r.id
        """
    );

    public async Task<OrganisationProfiles> ProfilesAsync(
        IEnumerable<OrganisationId> organisations,
        DateOnly on,
        CancellationToken cancel
    )
    {
        var profiles = new Dictionary<OrganisationId, CellProfile>();
        var seats = new Dictionary<OrganisationId, int>();
        await database.ReadAllAsync(ReadProfiles.BuildQueries(organisations, Add, on), cancel);
        return new(profiles, seats);

        void Add(Row row)
        {
            using var data = JsonDocument.Parse(row.Text(2));
            if (row.Text(0) == RecordKinds.Profile)
                profiles[row.Organisation(1)] = CellProfile.Read(data.RootElement);
            else if (Value.GetValue(data.RootElement, "seats").Whole is { } seatCount)
                seats[row.Organisation(1)] = seatCount;
            else
                seats.Remove(row.Organisation(1));
        }
    }

    /// <param name="path">the unit's own path</param>
    public async Task<CellMeetingCounts> MeetingsAsync(
        string path,
        FigurePeriod period,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var end = UnitPaths.EndOf(path);
        Period[] months = [.. PeriodsIn(period, 1, today)],
            quarters = [.. PeriodsIn(period, 3, today)];
        var periodsWithCases = new HashSet<string>();
        var regular = referenceData.Current.Definitions.ProceduresFeeding(FigureFeed.RegularMeetings);
        var thematic = referenceData.Current.Definitions.ProceduresFeeding(FigureFeed.ThematicMeetings);
        IEnumerable<Query> FindPeriodsWithCases(string[] procedures, Period[] periods) =>
            periods.Length == 0
                ? []
                : ReadPeriods.BuildQueries(
                    procedures,
                    row => periodsWithCases.Add(row.Text(0)),
                    periods[0].Id,
                    periods[^1].Id,
                    path,
                    end
                );
        if (months.Length == 0 || regular.Length == 0)
            return new(FigureNumber.Unknown);
        await database.ReadAsync(
            cancel,
            [.. FindPeriodsWithCases(regular, months), .. FindPeriodsWithCases(thematic, quarters)]
        );
        // a period without any case is from before the program was introduced
        Period[] pastMonths = [.. months.Where(month => periodsWithCases.Contains(month.Id) && IsOver(month))],
            pastQuarters = [.. quarters.Where(quarter => periodsWithCases.Contains(quarter.Id) && IsOver(quarter))];
        var owed = new Dictionary<string, int>();
        var held = new Dictionary<string, int>();
        IEnumerable<Query> CountHeld(string[] procedures, Period[] periods) =>
            ReadHeld.BuildQueries(
                procedures,
                row =>
                {
                    if (row.Long(1) == periods.Length)
                        owed[row.Text(0)] = owed.GetValueOrDefault(row.Text(0)) + 1;
                    if (row.Long(2) == periods.Length)
                        held[row.Text(0)] = held.GetValueOrDefault(row.Text(0)) + 1;
                },
                periods[0].Id,
                periods[^1].Id,
                path,
                end
            );
        List<Query> queries = [];
        if (pastMonths.Length > 0)
            queries.AddRange(CountHeld(regular, pastMonths));
        if (pastQuarters.Length > 0)
            queries.AddRange(CountHeld(thematic, pastQuarters));
        await database.ReadAllAsync(queries, cancel);
        var meetingKinds = (pastMonths.Length > 0 ? 1 : 0) + (pastQuarters.Length > 0 ? 1 : 0);
        if (meetingKinds == 0)
            return new(FigureNumber.Unknown);
        ImmutableArray<(OrganisationId Cell, bool Keeps)> cells =
        [
            .. owed.Where(cell => cell.Value == meetingKinds)
                .Select(cell => (UnitPaths.Last(cell.Key), held.GetValueOrDefault(cell.Key) == meetingKinds)),
        ];
        return new(new FigureNumber(cells.Count(cell => cell.Keeps), cells.Length)) { Owing = cells };

        // its last day, and the days in which it may still be entered, have passed
        bool IsOver(Period meetingPeriod) => MeetingPeriods.IsOver(meetingPeriod, referenceData.Current, today);
    }

    /// <summary>
    /// Returns one meeting for each cell that has a case, by the id of the month. If there are two cases, the held meeting counts.
    /// </summary>
    public async Task<Dictionary<string, ByUnit<OwedMeeting>>> OwedAsync(
        string path,
        IEnumerable<Period> months,
        DateOnly today
    )
    {
        var regular = referenceData.Current.Definitions.ProceduresFeeding(FigureFeed.RegularMeetings);
        var byMonth = months.ToDictionary(month => month.Id, _ => new Dictionary<string, OwedState>());
        var queries =
            from procedure in regular
            from month in byMonth
            select new Query(ReadMonth.With(procedure, month.Key, path, UnitPaths.EndOf(path)), row =>
                AddStates(row, month.Value)
            );
        await database.ReadAllAsync(queries);
        foreach (var late in await overdueTasks.WithinAsync(path, today))
            if (
                regular.Contains(late.Procedure)
                && IsAtMeeting(late)
                && byMonth.TryGetValue(late.Period ?? "", out var byCell)
                && byCell.TryGetValue(late.UnitPath, out var state)
                && state is OwedState.Open
            )
                byCell[late.UnitPath] = OwedState.Overdue;
        return byMonth.ToDictionary(
            month => month.Key,
            month => new ByUnit<OwedMeeting>(
                month.Value.Select(cell => new OwedMeeting(cell.Key, cell.Value)),
                meeting => meeting.CellPath
            )
        );
    }

    private static void AddStates(Row row, Dictionary<string, OwedState> byCell)
    {
        if (row.IsNull(0))
            return;
        var (cells, digits) = (row.Text(0).Split(' '), row.Text(1));
        byCell.EnsureCapacity(cells.Length);
        for (var at = 0; at < cells.Length; at++)
        {
            var state = (OwedState)(digits[at] - '0');
            if (!byCell.TryAdd(cells[at], state) && state is OwedState.Held)
                byCell[cells[at]] = state;
        }
    }

    /// <summary>
    /// Checks whether the meeting step itself is overdue. If only the papers after it are overdue, the cell has met.
    /// </summary>
    private bool IsAtMeeting(OverdueItem late) =>
        referenceData.Current.Definitions.Find(late.Case.DefinitionVersion)?.Nodes.GetValueOrDefault(late.Of)
        is Meeting;

    /// <summary>The whole months, or quarters, of a period that have begun.</summary>
    private static IEnumerable<Period> PeriodsIn(FigurePeriod period, int months, DateOnly today)
    {
        var first = new DateOnly(period.First.Year, (period.First.Month - 1) / months * months + 1, 1);
        for (
            var start = first < period.First ? first.AddMonths(months) : first;
            start <= today && start.AddMonths(months).AddDays(-1) <= period.Last;
            start = start.AddMonths(months)
        )
            yield return MeetingPeriods.GetPeriod(start, months);
    }
}
