using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Digests;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>An item of a digest, with the data that its text needs.</summary>
/// <param name="Of">step or span; empty for a parked case</param>
public sealed record OpenItem(DigestItem Item, CaseSummary Case, string Of, int? WorkItem);

/// <summary>
/// Reads and writes the data of digests. The reads are not filtered by reader: <see cref="DigestBoard"/> decides who gets what.
/// </summary>
[Singleton]
public sealed class DigestStore(IDatabase database)
{
    // a span belongs to everybody who currently has work that it covers
    private const string Items = $"""
        select d.case_id, d.deadline, d."of", d.class, d.statutory, d.due, d.work_item, d.is_span,
            c.number, c.subject_name, c.definition_version, c.organisation, c.unit_path, c.class, a.person, a.organisation, c.period, c.procedure, w.step, c.subject_person
        from deadlines d join {CaseRows.ForSystem} c on c.id = d.case_id
        left join work_items w on w.case_id = d.case_id and w.state = 'open' and (d.is_span or w.item = d.work_item)
        left join work_item_assignees a on a.case_id = w.case_id and a.item = w.item and a.box in ('mine', 'queue')
        where d.due <= $1:day and c.status = 'running' and not d.is_wait and not d.is_reminder and not d.resting
        """;

    private static readonly Statement ReadItems = new(
        $"{Items} and d.unit_path >= $2:text and d.unit_path < $3:text and {DeadlineRow.IsNotExcusedOn("$4:day")} order by d.due, d.case_id, d.deadline"
    );
    private static readonly Statement ReadOfUnit = new(
        $"{Items} and d.case_id in (select id from {CaseRows.ForSystem} where unit_path >= $2:text and unit_path < $3:text) and {DeadlineRow.IsNotExcusedOn("$4:day")} order by d.case_id, d.deadline"
    );

    // cases with something late, cases with work assigned at the province, and the province's own cases
    private static readonly Statement ReadOfProvince = new(
        $"""
        {Items} and d.case_id in (select case_id from deadlines where due < $2:day
        union select case_id from work_item_assignees where organisation = $3:int and box in ('mine', 'queue')
        union select id from {CaseRows.ForSystem} where unit_path = $4:text) and {DeadlineRow.IsNotExcusedOn(
            "$2"
        )} order by d.case_id, d.deadline
        """
    );
    private static readonly Statement ReadOfAssignee = new(
        $"{Items} and (d.case_id, d.work_item) in (select o.case_id, o.item from work_item_assignees o where o.person = $2:int and o.box in ('mine', 'queue')) order by d.case_id, d.deadline"
    );
    private static readonly Statement ReadParked = new(
        $"select id, number, subject_name, definition_version, organisation, unit_path, class, opened_at, subject_person from {CaseRows.ForSystem} where faults > 0 and status in ('running', 'suspended') and (unit_path || '') >= $1:text and (unit_path || '') < $2:text"
    );
    private static readonly ManyStatement ReadSummaries = new(
        $"select id, number, subject_name, definition_version, organisation, subject_person from {CaseRows.ForSystem} where id in ($keys:case)"
    );
    private static readonly Statement ReadLines = new(
        "select person, case_id, deadline, consequence, due, told_on from digest_lines"
    );
    private static readonly Statement ReadLinesOf = new(
        "select person, case_id, deadline, consequence, due, told_on from digest_lines where person = $1:int"
    );
    private static readonly Statement ReadOff = new("select person from digests_off");
    private static readonly Statement ReadIsOff = new("select 1 from digests_off where person = $1:int");
    private static readonly Statement SwitchOff = new(
        "insert into digests_off (person) values ($1:int) on conflict (person) do nothing"
    );
    private static readonly Statement SwitchOn = new("delete from digests_off where person = $1:int");
    private static readonly Statement ReadQueued = new("select queued_at from outbox where key = $1:text");
    private static readonly Statement InsertLine = new(
        """
        insert into digest_lines (person, case_id, deadline, consequence, due, told_on) values ($1:int, $2:case, $3:int, $4:text, $5:day, $6:day)
        on conflict (person, case_id, deadline) do update set consequence = $4, due = $5, told_on = $6
        """
    );

    /// <summary>
    /// Returns the deadlines that are overdue or fall due by a given day, and parked cases, within a unit ("/":
    /// everywhere).
    /// </summary>
    public async Task<List<OpenItem>> ItemsAsync(
        string path,
        DateOnly until,
        ReferenceData referenceData,
        DateOnly today,
        CancellationToken cancel = default
    )
    {
        var collector = new ItemCollector(referenceData, today);
        var end = UnitPaths.EndOf(path);
        await database.ReadAsync(
            cancel,
            new Query(ReadItems.With(until, path, end, today), collector.Add),
            new Query(ReadParked.With(path, end), collector.AddParked)
        );
        return collector.Found;
    }

    /// <summary>
    /// The deadlines that can concern the leaders of one unit. It avoids reading every deadline of the province.
    /// </summary>
    public async Task<List<OpenItem>> ItemsOfLeaderAsync(
        OrganisationId unit,
        DateOnly until,
        ReferenceData referenceData,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var collector = new ItemCollector(referenceData, today);
        var path = referenceData.Directory.PathAt(unit, today);
        var call =
            unit == referenceData.Directory.Root
                ? ReadOfProvince.With(until, today, unit, path)
                : ReadOfUnit.With(until, path, UnitPaths.EndOf(path), today);
        await database.ReadAsync(cancel, new Query(call, collector.Add));
        return collector.Found;
    }

    /// <summary>The parked cases of the whole province.</summary>
    public async Task<List<OpenItem>> ParkedAsync(ReferenceData referenceData, DateOnly today, CancellationToken cancel)
    {
        const string Everywhere = OrganisationDirectory.Everywhere;
        var collector = new ItemCollector(referenceData, today);
        await database.ReadAsync(
            cancel,
            new Query(ReadParked.With(Everywhere, UnitPaths.EndOf(Everywhere)), collector.AddParked)
        );
        return collector.Found;
    }

    /// <summary>Returns the deadlines of a person's own work, in any unit.</summary>
    public async Task<List<OpenItem>> ItemsOfAssigneeAsync(
        PersonId person,
        DateOnly until,
        ReferenceData referenceData,
        DateOnly today,
        CancellationToken cancel = default
    )
    {
        var collector = new ItemCollector(referenceData, today);
        await database.ReadAsync(cancel, new Query(ReadOfAssignee.With(until, person), collector.Add));
        return collector.Found;
    }

    public async Task<Dictionary<CaseId, CaseSummary>> SummariesAsync(
        IEnumerable<CaseId> cases,
        CancellationToken cancel = default
    )
    {
        var summaries = new Dictionary<CaseId, CaseSummary>();
        await database.ReadAllAsync(ReadSummaries.BuildQueries(cases, Add), cancel);
        return summaries;

        void Add(Row row) => summaries.Add(row.Case(0), CaseSummary.Read(row));
    }

    /// <summary>Returns the lines already emailed to each person, and who has switched the digest off.</summary>
    public async Task<(ILookup<PersonId, ReportedDeadline> Lines, HashSet<PersonId> Off)> MailedLinesAsync(
        CancellationToken cancel = default
    )
    {
        var mailed = new List<(PersonId, ReportedDeadline)>();
        var off = new HashSet<PersonId>();
        await database.ReadAsync(
            cancel,
            new Query(ReadLines.With(), row => mailed.Add(ReadLine(row))),
            new Query(ReadOff.With(), row => off.Add(row.Person(0)))
        );
        return (mailed.ToLookup(line => line.Item1, line => line.Item2), off);
    }

    /// <summary>
    /// Returns the lines already emailed to a person, whether their digest is off, and when the email with this key was queued.
    /// </summary>
    public async Task<(List<ReportedDeadline> Lines, bool Off, Instant? Queued)> MailedLinesAsync(
        PersonId person,
        string key,
        CancellationToken cancel = default
    )
    {
        var mailed = new List<ReportedDeadline>();
        var off = false;
        var queued = (Instant?)null;
        await database.ReadAsync(
            cancel,
            new Query(ReadLinesOf.With(person), row => mailed.Add(ReadLine(row).Line)),
            new Query(ReadIsOff.With(person), _ => off = true),
            new Query(ReadQueued.With(key), row => queued = row.Instant(0))
        );
        return (mailed, off, queued);
    }

    public Task<bool> IsOffAsync(PersonId person) => database.AnyAsync(ReadIsOff.With(person));

    public Task SwitchAsync(PersonId person, bool on, CancellationToken cancel = default) =>
        database.WriteAsync([(on ? SwitchOn : SwitchOff).With(person)], cancel);

    /// <summary>Records what was emailed to a person about a deadline.</summary>
    internal static Call BuildRememberMailedCall(PersonId person, ReportedDeadline line) =>
        InsertLine.With(person, line.Case, line.Deadline, NameOf(line.Consequence), line.Due, line.On);

    private static (PersonId Person, ReportedDeadline Line) ReadLine(Row row) =>
        (
            row.Person(0),
            new ReportedDeadline(row.Case(1), row.Int(2), Consequences[row.Text(3)], row.Day(4), row.Day(5))
        );

    private static readonly Dictionary<string, Consequence> Consequences = Enum.GetValues<Consequence>()
        .ToDictionary(NameOf);

    private static string NameOf(Consequence consequence) =>
        consequence switch
        {
            Consequence.StatutoryLate => "statutory-late",
            Consequence.InternalLate => "internal-late",
            Consequence.DueSoon => "due-soon",
            Consequence.Parked => "parked",
        };

    /// <summary>Merges the rows of a deadline, one for each assignee, into one item.</summary>
    private sealed class ItemCollector(ReferenceData referenceData, DateOnly today)
    {
        private readonly Dictionary<(string, string), (bool IsWork, int Every)> schedules = [];

        public List<OpenItem> Found { get; } = [];

        public void Add(Row row)
        {
            var id = row.Case(0);
            var deadline = row.Int(1);
            var isAssignee = !row.Flag(7) || IsCovered(row.Text(10), row.Text(2), row.TextOrNull(18));
            var person = isAssignee ? row.PersonOrNull(14) : null;
            var place = isAssignee ? row.OrganisationOrNull(15) : null;
            if (Found.Count > 0 && Found[^1] is { } last && last.Item.Case == id && last.Item.Deadline == deadline)
            {
                if (person is not null)
                    Found[^1] = last with
                    {
                        Item = last.Item with
                        {
                            Handlers = last.Item.Handlers.Add(person.Value),
                            Places = last.Item.Places.Contains(place!.Value)
                                ? last.Item.Places
                                : last.Item.Places.Add(place.Value),
                        },
                    };
                return;
            }
            var summary = new CaseSummary(id, row.Text(8), row.DecryptedText(9), row.Text(10), row.Organisation(11))
            {
                Subject = row.RevealedPersonOrNull(19),
            };
            var stepOrSpan = row.Text(2);
            var due = row.Day(5);
            var (isWork, repeatDays) = ScheduleOf(summary.DefinitionVersion, stepOrSpan, due);
            if (!isWork || !referenceData.InUse.IsInUse(row.Text(17), summary.Organisation, today))
                return;
            var isRestricted =
                ((Confidentiality)row.Int(3)).IsNeedToKnow() || ((Confidentiality)row.Int(13)).IsNeedToKnow();
            Found.Add(
                new OpenItem(
                    new DigestItem(
                        id,
                        summary.Number,
                        deadline,
                        IsParked: false,
                        row.Flag(4),
                        due,
                        isRestricted,
                        row.Text(12),
                        place is { } at ? [at] : [summary.Organisation],
                        person is { } assignee ? [assignee] : [],
                        referenceData.CalendarOf(summary.Organisation, today),
                        repeatDays
                    )
                    {
                        ComesRound = !row.Flag(4) && row.TextOrNull(16) is not null,
                    },
                    summary,
                    stepOrSpan,
                    row.Flag(7) ? null : row.IntOrNull(6)
                )
            );
        }

        private bool IsCovered(string version, string span, string? step) =>
            step is not null && referenceData.Definitions.Find(version)?.SpanCovers(span, step) != false;

        public void AddParked(Row row)
        {
            var summary = CaseSummary.Read(row, subject: 8);
            Found.Add(
                new OpenItem(
                    new DigestItem(
                        summary.Id,
                        summary.Number,
                        0,
                        IsParked: true,
                        Statutory: false,
                        row.Instant(7).Day,
                        ((Confidentiality)row.Int(6)).IsNeedToKnow(),
                        row.Text(5),
                        [],
                        [],
                        referenceData.CalendarOf(summary.Organisation, today),
                        RepeatDaysOf([], today)
                    ),
                    summary,
                    "",
                    null
                )
            );
        }

        /// <summary>
        /// Returns whether a deadline is somebody's work, and how often its reminder schedule repeats it. A span that
        /// only monitors, or that expires automatically, is nobody's work.
        /// </summary>
        private (bool IsWork, int Every) ScheduleOf(string version, string stepOrSpan, DateOnly due)
        {
            if (schedules.TryGetValue((version, stepOrSpan), out var cached))
                return cached;
            var definition = referenceData.Definitions.Find(version);
            var span = definition?.Spans.FirstOrDefault(candidate => candidate.Id == stepOrSpan);
            var stepDeadline = (definition?.Nodes.GetValueOrDefault(stepOrSpan) as HumanStep)?.Deadline;
            var rows = span is not null
                ? span.Schedule ?? RemindersOf(span.Ladder, due)
                : stepDeadline?.Schedule ?? RemindersOf(stepDeadline?.Ladder, due);
            return schedules[(version, stepOrSpan)] = (span is not { ComesByItself: true }, RepeatDaysOf(rows, due));
        }

        private ImmutableArray<ScheduledReminder> RemindersOf(string? scheduleRule, DateOnly on) =>
            scheduleRule is not null
            && referenceData.Rules.TryAt(scheduleRule, on, out var value, referenceData.Province)
                ? value.Ladder.Rungs
                : [];

        private int RepeatDaysOf(ImmutableArray<ScheduledReminder> rows, DateOnly on) =>
            rows.Select(reminder => reminder.Again).FirstOrDefault(again => again?.Channel == "digest") is { } repeat
                ? repeat.Every.Amount
                : referenceData.Rules.GetValue("digest.repeat", on, referenceData.Province).Duration.Duration.Amount;
    }
}
