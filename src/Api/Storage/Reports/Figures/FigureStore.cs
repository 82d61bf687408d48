using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings;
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

/// <summary>The regular meeting that a cell owed for a month.</summary>
/// <param name="Outcome">null: it may still be entered</param>
public sealed record OwedMeeting(string CellPath, Period Month, string? Outcome)
{
    public bool IsHeld => Outcome == PeriodMeeting.Held;

    public bool IsMissed => Outcome is PeriodEnds.NotHeld or PeriodEnds.NoEntry or ClosingReasons.Lapsed;

    /// <summary>It can still be entered, but its deadline has passed.</summary>
    public bool IsOverdue { get; init; }

    public bool IsMissedOrOverdue => IsMissed || IsOverdue;
}

/// <summary>The organisations' profiles on a date, and the number of seats that their congresses had set.</summary>
public sealed record OrganisationProfiles(
    IReadOnlyDictionary<OrganisationId, CellProfile> Profiles,
    IReadOnlyDictionary<OrganisationId, int> Seats
);

/// <summary>Counts a unit's cases and records in the database. Restricted cases are never counted.</summary>
public sealed class FigureStore(IDatabase database, ReferenceDataCache referenceData)
{
    // forces the index of periods: with a plain unit_path the database would use that column's index and read every case
    private const string UnindexedPath = "(unit_path || '')";

    private static readonly string Meetings =
        $"from {CaseRows.ForAnybody} c where procedure in ($keys:text) and period >= $1:text and period <= $2:text and {UnindexedPath} >= $3:text and {UnindexedPath} < $4:text and (outcome is null or outcome <> '{PeriodEnds.OutOfScope}')";

    // grouped by cell: a cell that was founded later, or was dissolved, did not owe all meetings
    private static readonly ManyStatement ReadHeld = new(
        $"select {UnindexedPath}, count(distinct period), count(distinct case when outcome = '{PeriodMeeting.Held}' then period end) {Meetings} group by {UnindexedPath}"
    );
    private static readonly ManyStatement ReadPeriods = new($"select distinct period {Meetings}");
    private const string OfMonth =
        "procedure = $1:text and period = $2:text and unit_path >= $3:text and unit_path < $4:text";

    // The first half reads only the index by period, and gives the cells of each outcome in one row, which is much quicker.
    // The second half gives each open case that is late, with its step.
    private static readonly Statement ReadMonth = new(
        $"""
        select string_agg(unit_path, ' '), outcome, null, null from {CaseRows.ForAnybody} c
        where {OfMonth} and (outcome is null or outcome <> '{PeriodEnds.OutOfScope}') group by outcome
        union all
        select c.unit_path, null, c.definition_version, min(d."of")
        from (select id, unit_path, definition_version from {CaseRows.ForAnybody} c where {OfMonth} and outcome is null and (status || '') = 'running') c
        cross join deadlines d
        where d.case_id = c.id and d.due < $5:day and {DeadlineRow.IsNotExcusedOn("$5")} and d.{ByClass.Unrestricted}
            and not d.is_span and not d.is_wait and not d.is_reminder and not d.resting
        group by c.id, c.unit_path, c.definition_version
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
        await database.ReadAllAsync(ReadProfiles.Of(organisations, Add, on), cancel);
        return new(profiles, seats);

        void Add(Row row)
        {
            using var data = JsonDocument.Parse(row.Text(2));
            if (row.Text(0) == RecordKinds.Profile)
                profiles[row.Organisation(1)] = CellProfile.Read(data.RootElement);
            else if (Value.At(data.RootElement, "seats").Whole is { } seatCount)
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
        var withCases = new HashSet<string>();
        var regular = referenceData.Current.Definitions.ProceduresFeeding(FigureFeed.RegularMeetings);
        var thematic = referenceData.Current.Definitions.ProceduresFeeding(FigureFeed.ThematicMeetings);
        IEnumerable<Query> Periods(string[] procedures, Period[] periods) =>
            periods.Length == 0
                ? []
                : ReadPeriods.Of(
                    procedures,
                    row => withCases.Add(row.Text(0)),
                    periods[0].Id,
                    periods[^1].Id,
                    path,
                    end
                );
        if (months.Length == 0 || regular.Length == 0)
            return new(FigureNumber.Unknown);
        await database.ReadAsync(cancel, [.. Periods(regular, months), .. Periods(thematic, quarters)]);
        // a period without any case is from before the program was introduced
        Period[] pastMonths = [.. months.Where(month => withCases.Contains(month.Id) && IsOver(month))],
            pastQuarters = [.. quarters.Where(quarter => withCases.Contains(quarter.Id) && IsOver(quarter))];
        var owed = new Dictionary<string, int>();
        var held = new Dictionary<string, int>();
        IEnumerable<Query> CountHeld(string[] procedures, Period[] periods) =>
            ReadHeld.Of(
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

    /// <summary>Returns one meeting for each cell and month that has a case. If there are two cases, the held meeting counts.</summary>
    public async Task<IReadOnlyCollection<OwedMeeting>> OwedAsync(
        string path,
        IEnumerable<Period> months,
        DateOnly today
    )
    {
        var definitions = referenceData.Current.Definitions;
        var byMonth = months.ToDictionary(month => month, _ => new Dictionary<string, OwedMeeting>());
        var queries =
            from procedure in definitions.ProceduresFeeding(FigureFeed.RegularMeetings)
            from month in byMonth.Keys
            select new Query(ReadMonth.With(procedure, month.Id, path, UnitPaths.EndOf(path), today), row =>
                Add(row, month)
            );
        await database.ReadAllAsync(queries);
        return [.. byMonth.Values.SelectMany(byCell => byCell.Values)];

        void Add(Row row, Period month)
        {
            var byCell = byMonth[month];
            var (outcome, isOverdue) = (row.TextOrNull(1), IsLateAtMeeting(row));
            foreach (var cell in row.Text(0).Split(' '))
                if (
                    outcome == PeriodMeeting.Held
                    || !byCell.TryGetValue(cell, out var known)
                    || (isOverdue && known.Outcome is null)
                )
                    byCell[cell] = new(cell, month, outcome) { IsOverdue = isOverdue };
        }

        // A cell that is late only with the papers after its meeting has met.
        bool IsLateAtMeeting(Row row) =>
            row.TextOrNull(3) is { } lateStep
            && definitions.Find(row.Text(2))?.Nodes.GetValueOrDefault(lateStep) is Meeting;
    }

    /// <summary>The whole months, or quarters, of a period that have begun.</summary>
    private static IEnumerable<Period> PeriodsIn(FigurePeriod period, int months, DateOnly today)
    {
        var first = new DateOnly(period.First.Year, (period.First.Month - 1) / months * months + 1, 1);
        for (
            var start = first < period.First ? first.AddMonths(months) : first;
            start <= today && start.AddMonths(months).AddDays(-1) <= period.Last;
            start = start.AddMonths(months)
        )
            yield return MeetingPeriods.Of(start, months);
    }
}
