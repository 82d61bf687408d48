using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Secrecy;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Meetings;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Figures;

/// <summary>How the cells of a unit keep their meetings.</summary>
/// <param name="Keeping">met in every month and with a topic in every quarter, of those that owed all of them</param>
/// <param name="Month">the latest month of which anything is known; null: none</param>
/// <param name="Met">of the cells that owed a meeting in it</param>
/// <param name="Pausing">cells that did not meet in the two latest months that are over</param>
public sealed record CellMeetingCounts(FigureNumber Keeping, Period? Month, FigureNumber Met, int Pausing)
{
    /// <summary>Whom <see cref="Keeping"/> counts: the cells that owed all meetings, and whether each met.</summary>
    public ImmutableArray<(OrganisationId Cell, bool Keeps)> Owing { get; init; } = [];
}

/// <summary>Late work of the cases of one organisation.</summary>
/// <param name="Path">its way from the province</param>
/// <param name="Since">the earliest of the days on which it was due</param>
public readonly record struct LateWork(string Path, int Count, DateOnly Since);

/// <summary>What organisations had said of themselves by a day, and what their congresses had decided.</summary>
public sealed record SaidByOrganisations(
    IReadOnlyDictionary<OrganisationId, CellProfile> Profiles,
    IReadOnlyDictionary<OrganisationId, int> Seats
);

/// <summary>What cases and records say of a unit, counted by the database. Need-to-know cases are in no count.</summary>
public sealed class FigureStore(IDatabase database, ReferenceDataCache register)
{
    // out of the index of periods alone: a plain unit_path would have its own one read instead, with every case
    private const string Way = "(unit_path || '')";

    private static readonly string Meetings =
        $"from {CaseRows.ForAnybody} c where procedure in ($keys) and period >= $1 and period <= $2 and {Way} >= $3 and {Way} < $4 and (outcome is null or outcome <> '{PeriodEnds.OutOfScope}')";

    // by what a cell is: one that came later, or was dissolved, did not owe all
    private static readonly ManyStatement ReadKept = new(
        $"select {Way}, count(distinct period), count(distinct case when outcome = '{PeriodMeeting.Held}' then period end) {Meetings} group by {Way}",
        Str,
        Str,
        Str,
        Str,
        Str
    );
    private static readonly ManyStatement ReadPeriods = new(
        $"select period, count(*), sum(case when outcome = '{PeriodMeeting.Held}' then 1 else 0 end) {Meetings} group by period order by period",
        Str,
        Str,
        Str,
        Str,
        Str
    );
    private static readonly ManyStatement ReadPausing = new(
        $"select count(*) from (select {Way} {Meetings} and outcome in ('{PeriodEnds.NotHeld}', '{PeriodEnds.NoEntry}') group by {Way} having count(distinct period) = 2) twice",
        Str,
        Str,
        Str,
        Str,
        Str
    );

    private static readonly string IsOpenWork =
        $"c.status = 'running' and not d.is_wait and not d.is_reminder and not d.resting and d.{ByClass.Open}";

    private static readonly Statement ReadLate = new(
        $"""
        select d.unit_path, d."of", d.is_span, count(*), min(d.due) from deadlines d join {CaseRows.ForAnybody} c on c.id = d.case_id
        where d.due < $1 and d.unit_path >= $2 and d.unit_path < $3 and {IsOpenWork} group by d.unit_path, d."of", d.is_span
        """,
        Day,
        Str,
        Str
    );

    // a span is everybody's who has work in the case now; who has secret work in it is not told
    private static readonly Statement ReadHolders = new(
        $"""
        select d.case_id, d.deadline, d."of", d.is_span, a.person from deadlines d join {CaseRows.ForAnybody} c on c.id = d.case_id
        join work_items w on w.case_id = d.case_id and w.state = 'open' and w.{ByClass.Open} and (d.is_span or w.item = d.work_item)
        join work_item_assignees a on a.case_id = w.case_id and a.item = w.item and a.box in ('mine', 'queue')
        where d.due = $1 and d.unit_path >= $2 and d.unit_path < $3 and {IsOpenWork} order by d.case_id, d.deadline, a.person limit 20
        """,
        Day,
        Str,
        Str
    );

    private static readonly Statement ReadLateCases = new(
        $"""
        select d.case_id, c.organisation, c.procedure, d."of", d.is_span, min(d.due) from deadlines d join {CaseRows.ForAnybody} c on c.id = d.case_id
        where d.due < $1 and d.unit_path >= $2 and d.unit_path < $3 and {IsOpenWork} group by d.case_id, c.organisation, c.procedure, d."of", d.is_span
        """,
        Day,
        Str,
        Str
    );

    // the latest row stands; one in whose place another has come is left out, whether that one counts or not
    private static readonly Statement ReadSaid = new(
        $"""
        select r.kind, r.organisation, r.data from records r
        where r.kind in ('{RecordKinds.Profile}', '{RecordKinds.Congress}') and r.kind <> 'card' and r.valid_from <= $1 and (r.valid_to is null or r.valid_to >= $1) and r.organisation is not null
        and (r.state is null or r.state = '{RegisterRecord.UnderReview}') and not exists (select 1 from records n where n.replaces = r.id and n.valid_from <= $1) order by r.valid_from, r.id
        """,
        Day
    );

    public async Task<SaidByOrganisations> SaidAsync(DateOnly on, CancellationToken cancel)
    {
        var (profiles, seats) = (new Dictionary<OrganisationId, CellProfile>(), new Dictionary<OrganisationId, int>());
        await database.ReadAsync(cancel, new Query(ReadSaid.With(on), row =>
            {
                using var data = JsonDocument.Parse(row.Text(2));
                if (row.Text(0) == RecordKinds.Profile)
                    profiles[row.Organisation(1)] = CellProfile.Read(data.RootElement);
                else if (Value.At(data.RootElement, "seats").Whole is { } set)
                    seats[row.Organisation(1)] = set;
                else
                    seats.Remove(row.Organisation(1));
            }));
        return new(profiles, seats);
    }

    /// <param name="path">the unit's own way</param>
    public async Task<CellMeetingCounts> MeetingsAsync(
        string path,
        FigurePeriod period,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var end = SubCaseStore.EndOf(path);
        Period[] months = [.. PeriodsIn(period, 1, today)],
            quarters = [.. PeriodsIn(period, 3, today)];
        var counts = new Dictionary<string, FigureNumber>();
        var regular = register.Current.Definitions.ProceduresFeeding(FigureFeed.RegularMeetings);
        var thematic = register.Current.Definitions.ProceduresFeeding(FigureFeed.ThematicMeetings);
        IEnumerable<Query> Periods(string[] procedures, Period[] of) =>
            of.Length == 0
                ? []
                : ReadPeriods.Of(
                    procedures,
                    row => counts[row.Text(0)] = new(row.Long(2), row.Long(1)),
                    of[0].Id,
                    of[^1].Id,
                    path,
                    end
                );
        if (months.Length == 0 || regular.Length == 0)
            return new(FigureNumber.Unknown, null, FigureNumber.Unknown, 0);
        await database.ReadAsync(cancel, [.. Periods(regular, months), .. Periods(thematic, quarters)]);
        // a period in which nobody had a case was before the program
        Period[] over = [.. months.Where(month => counts.ContainsKey(month.Id) && IsOver(month))],
            overQuarters = [.. quarters.Where(quarter => counts.ContainsKey(quarter.Id) && IsOver(quarter))];
        var latest = months.LastOrDefault(month => counts.ContainsKey(month.Id));
        var (owed, kept, pausing) = (new Dictionary<string, int>(), new Dictionary<string, int>(), 0);
        IEnumerable<Query> Kept(string[] procedures, Period[] of) =>
            ReadKept.Of(
                procedures,
                row =>
                {
                    if (row.Long(1) == of.Length)
                        owed[row.Text(0)] = owed.GetValueOrDefault(row.Text(0)) + 1;
                    if (row.Long(2) == of.Length)
                        kept[row.Text(0)] = kept.GetValueOrDefault(row.Text(0)) + 1;
                },
                of[0].Id,
                of[^1].Id,
                path,
                end
            );
        List<Query> queries = [];
        if (over.Length > 0)
            queries.AddRange(Kept(regular, over));
        if (overQuarters.Length > 0)
            queries.AddRange(Kept(thematic, overQuarters));
        if (over.Length > 1)
            queries.AddRange(
                ReadPausing.Of(regular, row => pausing = (int)row.Long(0), over[^2].Id, over[^1].Id, path, end)
            );
        if (queries.Count > 0)
            await database.ReadAsync(cancel, [.. queries]);
        var all = (over.Length > 0 ? 1 : 0) + (overQuarters.Length > 0 ? 1 : 0);
        return new(
            all == 0
                ? FigureNumber.Unknown
                : new(
                    owed.Count(cell => cell.Value == all && kept.GetValueOrDefault(cell.Key) == all),
                    owed.Count(cell => cell.Value == all)
                ),
            latest,
            latest is null ? FigureNumber.Unknown : counts[latest.Id],
            pausing
        )
        {
            Owing =
                all == 0
                    ? []
                    :
                    [
                        .. owed.Where(cell => cell.Value == all)
                            .Select(cell => (CellAt(cell.Key), kept.GetValueOrDefault(cell.Key) == all)),
                    ],
        };

        // its last day, and the days in which it may still be entered, have passed
        bool IsOver(Period one) => MeetingPeriods.IsOver(one, register.Current, today);

        // "/1/12/4/"
        static OrganisationId CellAt(string way) =>
            new(
                int.Parse(
                    way.AsSpan(way.LastIndexOf('/', way.Length - 2) + 1).TrimEnd('/'),
                    NumberStyles.None,
                    CultureInfo.InvariantCulture
                )
            );
    }

    /// <summary>What is late on a day, by where the case lies: as the list of deadlines has it.</summary>
    public async Task<List<LateWork>> LateAsync(string path, DateOnly today, CancellationToken cancel)
    {
        var late = new List<LateWork>();
        var byThemselves = ByThemselves();
        await database.ReadAsync(cancel, new Query(ReadLate.With(today, path, SubCaseStore.EndOf(path)), row =>
            {
                if (!row.Flag(2) || !byThemselves.Contains(row.Text(1)))
                    late.Add(new(row.Text(0), (int)row.Long(3), row.Day(4)));
            }));
        return late;
    }

    /// <summary>Cases of some procedures in which something is late, each with the earliest day on which it was due.</summary>
    public async Task<IReadOnlyList<FigureCase>> LateCasesAsync(
        IReadOnlyCollection<string> procedures,
        string path,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var late = new Dictionary<CaseId, FigureCase>();
        var byThemselves = ByThemselves();
        await database.ReadAsync(cancel, new Query(ReadLateCases.With(today, path, SubCaseStore.EndOf(path)), row =>
            {
                if (!procedures.Contains(row.Text(2)) || row.Flag(4) && byThemselves.Contains(row.Text(3)))
                    return;
                var (id, due) = (row.Case(0), row.Day(5));
                if (!late.TryGetValue(id, out var known) || due < known.On)
                    late[id] = new(id, row.Organisation(1), new(1), due);
            }));
        return [.. late.Values];
    }

    /// <summary>Who has the work that has been due since a day, for each unit; of several things due on that day one is told.</summary>
    /// <param name="units">the way of each, whether its own cases alone are meant, and the day</param>
    public async Task<IReadOnlyList<PersonId>[]> HoldersAsync(
        IReadOnlyList<(string Path, bool Itself, DateOnly Since)> units,
        CancellationToken cancel
    )
    {
        var byThemselves = ByThemselves();
        List<PersonId>[] holders = [.. units.Select(_ => new List<PersonId>())];
        var first = new (CaseId, int)?[units.Count];
        if (units.Count > 0)
            await database.ReadAsync(
                cancel,
                [
                    .. units.Select(
                        (unit, at) =>
                            new Query(
                                ReadHolders.With(
                                    unit.Since,
                                    unit.Path,
                                    unit.Itself ? unit.Path + "!" : SubCaseStore.EndOf(unit.Path)
                                ),
                                row =>
                                {
                                    if (row.Flag(3) && byThemselves.Contains(row.Text(2)))
                                        return;
                                    var deadline = (row.Case(0), row.Int(1));
                                    first[at] ??= deadline;
                                    if (first[at] == deadline && !holders[at].Contains(row.Person(4)))
                                        holders[at].Add(row.Person(4));
                                }
                            )
                    ),
                ]
            );
        return holders;
    }

    /// <summary>Spans that only watch, or that run out by themselves, are nobody's work.</summary>
    private HashSet<string> ByThemselves() =>
        [
            .. register
                .Current.Definitions.Published.SelectMany(definition => definition.Spans)
                .Where(span => span.ComesByItself)
                .Select(span => span.Id),
        ];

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
