using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;

namespace Procedures.Api.Storage.Rules;

/// <summary>A day as an administrator enters it.</summary>
/// <param name="Organisation">the day applies to this organisation and below; null for the whole province</param>
public sealed record CalendarEntry(
    OrganisationId? Organisation,
    DateOnly Day,
    DayKind Kind,
    string Vi,
    string En,
    string DocumentType,
    string Issuer,
    string Number,
    DateOnly? DocumentDate,
    Confidence State,
    string Reason
)
{
    public string Source =>
        string.Join(
            ", ",
            new[] { $"{DocumentType} {Number}".Trim(), Issuer, DocumentDate?.Print() }.Where(part =>
                part is { Length: > 0 }
            )
        );

    public CalendarEdit Edit =>
        new(Organisation, Day, new CalendarRow(Day, Kind, Vi, En, Source, State, Provisional: false));
}

/// <summary>A deadline whose due date under a calendar differs from the stored one.</summary>
/// <param name="IsHidden">it is restricted, or is a timer that no page shows. It moves, but is not listed</param>
public sealed record DeadlineMove(
    CaseId Case,
    int Deadline,
    string Of,
    bool Statutory,
    DateOnly From,
    DateOnly To,
    string CaseNumber,
    string SubjectName,
    OrganisationId Organisation,
    string DefinitionVersion,
    bool IsHidden
)
{
    /// <summary>It is the last day for written answers at the step.</summary>
    public bool IsOfWrittenVote { get; init; }

    /// <summary>Its rule now gives another length.</summary>
    public bool HasNewLength { get; init; }
}

/// <summary>A change of a calendar, and how many of its cases are recounted.</summary>
public sealed record StoredCalendarChange(
    string Id,
    OrganisationId? Organisation,
    DateOnly Day,
    Text Words,
    string Reason,
    string Name,
    Instant At,
    int Total,
    int Recounted,
    bool IsDone
)
{
    /// <summary>The confirmation of a year is stored under its first day.</summary>
    public bool MayCoverYear => Organisation is null && Day.DayOfYear == 1;
}

/// <summary>Enters a day, takes an entry back, or cancels a day that is inherited from above.</summary>
/// <param name="Entry">null: the day is removed</param>
public sealed record DayChange(StoredCalendarChange Change, CalendarEntry? Entry, bool RemovesInherited);

/// <summary>Stores the days that override the calendar files, and finds the deadlines that they move.</summary>
[Singleton]
public sealed class CalendarStore(IDatabase database)
{
    private const string ChangeColumns = "id, organisation, day, vi, en, reason, name, at, total, recounted, state";

    private static readonly string SelectUnitDeadlines = $"""
        select d.case_id, d.deadline, d."of", d.statutory, d.start, d.due, d.working_days, d.extended_by, d.class, c.number, c.subject_name, c.organisation, c.definition_version, c.class, d.is_reminder
        from deadlines d join {CaseRows.ForSystem} c on c.id = d.case_id
        where d.unit_path >= $1:text and d.unit_path < $2:text
        """;
    private static readonly string SelectInWorkingDays =
        $"{SelectUnitDeadlines} and d.working_days is not null and not d.resting";

    private static readonly Statement ReadNotInWorkingDays = new($"{SelectUnitDeadlines} and d.working_days is null");
    private static readonly Statement ReadCountingWithin = new(
        $"{SelectInWorkingDays} and (d.due >= $3:day or d.start >= $3) and (d.due <= $4:day or d.start <= $4)"
    );
    private static readonly Statement ReadAllCounting = new(SelectInWorkingDays);

    // both conditions use the index of due dates: deadlines that count forward across the day, and those that count backward
    private static readonly Statement ReadCountingAcrossDay = new(
        $"""
        {SelectInWorkingDays} and ((d.due >= $3:day and d.start < $3) or (d.due <= $3 and d.start > $3))
        order by d.due, d.case_id, d.deadline
        """
    );

    private static readonly Statement PutDay = new(
        """
        insert into calendar_days (organisation, day, kind, vi, en, source, state, provisional, document_type, issuer, number, document_date, reason) values ($1:int, $2:day, $3:text, $4:text, $5:text, $6:text, $7:text, false, $8:text, $9:text, $10:text, $11:day, $12:text)
        on conflict (organisation, day) do update set kind = $3, vi = $4, en = $5, source = $6, state = $7, provisional = false, document_type = $8, issuer = $9, number = $10, document_date = $11, reason = $12
        """
    );
    private static readonly Statement DropDay = new(
        "delete from calendar_days where organisation = $1:int and day = $2:day"
    );
    private static readonly Statement DropYear = new(
        "delete from calendar_days where organisation = 0 and day >= $1:day and day <= $2:day"
    );
    private static readonly Statement AddChange = new(
        "insert into calendar_changes (id, organisation, day, vi, en, reason, person, name, at, total, recounted, state) values ($1:text, $2:int, $3:day, $4:text, $5:text, $6:text, $7:int, $8:text, $9:long, $10:int, 0, 'running')"
    );
    private static readonly Statement UpdateProgress = new(
        "update calendar_changes set recounted = case when total < $2:int then 0 else total - $2 end, state = $3:text where id = $1:text"
    );
    private static readonly Statement ReadChanges = new(
        $"select {ChangeColumns} from calendar_changes order by at desc, id desc limit 20"
    );
    private static readonly Statement ReadAllChanges = new($"select {ChangeColumns} from calendar_changes");
    private static readonly Statement ReadRunning = new(
        $"select {ChangeColumns} from calendar_changes where state = 'running' order by at, id"
    );
    private static readonly Statement ReadChange = new(
        $"select {ChangeColumns} from calendar_changes where id = $1:text"
    );
    private static readonly Statement ReadEntry = new(
        "select kind, vi, en, document_type, issuer, number, document_date, state, reason, source from calendar_days where organisation = $1:int and day = $2:day"
    );

    /// <summary>Returns a unit's deadlines with a length in working days that get a different due date from these calendars.</summary>
    /// <param name="day">only those that count across this day; null: all</param>
    internal async Task<List<DeadlineMove>> FindMovesAsync(
        OrganisationId? organisation,
        DateOnly? day,
        ReferenceData reference,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var (from, until) = PathsOf(organisation, reference.Directory, today);
        var counting = day is { } changed
            ? ReadCountingAcrossDay.With(from, until, changed)
            : ReadAllCounting.With(from, until);
        var moves = new List<DeadlineMove>();
        await database.ReadAsync(cancel, new Query(counting, AddIfMoved));
        return moves;

        void AddIfMoved(Row row)
        {
            var calendar = reference.CalendarOf(row.Organisation(11), today);
            var due = DeadlineArithmetic.Due(row.Day(4), row.Int(6), row.Int(7), calendar);
            if (due != row.Day(5))
                moves.Add(ToUnmovedDeadline(row) with { To = due });
        }
    }

    /// <summary>Returns a unit's other deadlines and timers that may depend on the calendar, with their stored days.</summary>
    internal async Task<List<DeadlineMove>> FindCalendarDependentAsync(
        OrganisationId? organisation,
        ReferenceData reference,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var (from, until) = PathsOf(organisation, reference.Directory, today);
        var depends = new Dictionary<(string Version, string Of, bool IsTimer), bool>();
        var found = new List<DeadlineMove>();
        await database.ReadAsync(cancel, new Query(ReadNotInWorkingDays.With(from, until), AddIfDependent));
        return found;

        void AddIfDependent(Row row)
        {
            var kind = (Version: row.Text(12), Of: row.Text(2), IsTimer: row.Flag(14));
            if (!depends.TryGetValue(kind, out var isDependent))
                depends[kind] = isDependent = MayDepend(kind.Version, kind.Of, kind.IsTimer);
            if (isDependent)
                found.Add(ToUnmovedDeadline(row));
        }

        bool MayDepend(string version, string of, bool isTimer) =>
            reference.Definitions.Find(version) is { } definition
            && (
                DayFormulas.MayFollowCalendar(definition, of) || isTimer && DayFormulas.HasCountedTimers(definition, of)
            );
    }

    /// <summary>Returns the case of each deadline that counts working days of the year.</summary>
    public Task<List<CaseId>> FindCasesCountingInAsync(int year, CancellationToken cancel)
    {
        var (from, until) = PathsBelow("/");
        var counting = ReadCountingWithin.With(from, until, new DateOnly(year, 1, 1), new DateOnly(year, 12, 31));
        return database.ListAsync(counting, row => row.Case(0), cancel);
    }

    private static (string From, string Until) PathsOf(
        OrganisationId? organisation,
        OrganisationDirectory tree,
        DateOnly today
    ) => PathsBelow(organisation is { } unit && tree.Find(unit) is not null ? tree.PathAt(unit, today) : "/");

    private static (string From, string Until) PathsBelow(string path) => (path, UnitPaths.EndOf(path));

    private static DeadlineMove ToUnmovedDeadline(Row row) =>
        new(
            Case: row.Case(0),
            Deadline: row.Int(1),
            Of: row.Text(2),
            Statutory: row.Flag(3),
            From: row.Day(5),
            To: row.Day(5),
            CaseNumber: row.Text(9),
            SubjectName: row.DecryptedText(10),
            Organisation: row.Organisation(11),
            DefinitionVersion: row.Text(12),
            IsHidden: ((Confidentiality)row.Int(8)).IsNeedToKnow() || ((Confidentiality)row.Int(13)).IsNeedToKnow()
        );

    /// <summary>
    /// Changes days in one transaction, which also increases the register's version and records each change for the
    /// recount.
    /// </summary>
    public Task ChangeAsync(IReadOnlyList<DayChange> days, PersonId person, CancellationToken cancel = default) =>
        database.WriteAsync(
            [
                .. days.Select(BuildDayChangeCall),
                ReferenceDataCache.BuildInvalidateCall(),
                .. days.Select(day => BuildAddChangeCall(day.Change, person)),
            ],
            cancel
        );

    private static Call BuildDayChangeCall(DayChange day) =>
        day switch
        {
            { Entry: { } entry } => BuildEnterDayCall(entry),
            { RemovesInherited: true } => BuildCancelDayCall(day.Change.Day, day.Change),
            _ => DropDay.With(day.Change.Organisation?.Value ?? 0, day.Change.Day),
        };

    /// <summary>Replaces the province's entries of a year with those of its notice.</summary>
    /// <param name="cancelled">days of the calendar files that do not apply</param>
    public Task ConfirmYearAsync(
        StoredCalendarChange change,
        PersonId person,
        CalendarNotice notice,
        IEnumerable<CalendarEntry> entries,
        IEnumerable<DateOnly> cancelled
    ) =>
        database.WriteAsync([
            // first, so that two confirmations of one year wait for each other
            notice.BuildStoreCall(),
            DropYear.With(new DateOnly(notice.Year, 1, 1), new DateOnly(notice.Year, 12, 31)),
            .. entries.Select(BuildEnterDayCall),
            .. cancelled.Select(day => BuildCancelDayCall(day, change)),
            ReferenceDataCache.BuildInvalidateCall(),
            BuildAddChangeCall(change, person),
        ]);

    public async Task<CalendarNotice?> NoticeAsync(int year)
    {
        var notices = new List<CalendarNotice>();
        await database.ReadAsync(CancellationToken.None, CalendarNotice.BuildReadQuery(notices.Add));
        return notices.Find(notice => notice.Year == year);
    }

    private static Call BuildEnterDayCall(CalendarEntry entry) =>
        PutDay.With(
            entry.Organisation?.Value ?? 0,
            entry.Day,
            entry.Kind == DayKind.Working ? CalendarDayRow.Working : CalendarDayRow.Off,
            entry.Vi,
            entry.En,
            entry.Source,
            entry.State.ToString(),
            entry.DocumentType,
            entry.Issuer,
            entry.Number,
            entry.DocumentDate,
            entry.Reason
        );

    private static Call BuildCancelDayCall(DateOnly day, StoredCalendarChange change) =>
        PutDay.With(
            change.Organisation?.Value ?? 0,
            day,
            CalendarDayRow.Removed,
            "",
            "",
            "",
            nameof(Confidence.Confirmed),
            null,
            null,
            null,
            null,
            change.Reason
        );

    private static Call BuildAddChangeCall(StoredCalendarChange change, PersonId person) =>
        AddChange.With(
            change.Id,
            change.Organisation?.Value ?? 0,
            change.Day,
            change.Words.Vi,
            change.Words.En,
            change.Reason,
            person,
            change.Name,
            change.At,
            change.Total
        );

    /// <param name="casesLeft">cases that still have to be recounted</param>
    public Task SaveProgressAsync(string id, int casesLeft, bool done, CancellationToken cancel = default) =>
        database.WriteAsync(
            [UpdateProgress.With(id, casesLeft, done ? CalendarChangeRow.Done : CalendarChangeRow.Running)],
            cancel
        );

    /// <summary>The latest changes.</summary>
    public Task<ImmutableArray<StoredCalendarChange>> ChangesAsync(CancellationToken cancel = default) =>
        ListAsync(ReadChanges.With(), cancel);

    public Task<ImmutableArray<StoredCalendarChange>> AllChangesAsync(CancellationToken cancel) =>
        ListAsync(ReadAllChanges.With(), cancel);

    public Task<ImmutableArray<StoredCalendarChange>> RunningAsync(CancellationToken cancel = default) =>
        ListAsync(ReadRunning.With(), cancel);

    public async Task<StoredCalendarChange?> FindAsync(string id, CancellationToken cancel = default) =>
        (await ListAsync(ReadChange.With(id), cancel)).FirstOrDefault();

    /// <summary>
    /// Returns the entry for a day in that organisation. Returns null if there is none, or if it only cancels an inherited day.
    /// </summary>
    public async Task<CalendarEntry?> EntryAsync(
        OrganisationId? organisation,
        DateOnly day,
        CancellationToken cancel = default
    )
    {
        CalendarEntry? entry = null;
        await database.ReadAsync(cancel, new Query(ReadEntry.With(organisation?.Value ?? 0, day), row =>
            {
                if (row.Text(0) != CalendarDayRow.Removed)
                    entry = new(
                        organisation,
                        day,
                        row.Text(0) == CalendarDayRow.Working ? DayKind.Working : DayKind.Off,
                        row.Text(1),
                        row.Text(2),
                        row.TextOrNull(3) ?? "",
                        row.TextOrNull(4) ?? "",
                        row.TextOrNull(5) ?? "",
                        row.DayOrNull(6),
                        Enum.Parse<Confidence>(row.Text(7), ignoreCase: true),
                        row.TextOrNull(8) ?? ""
                    );
            }));
        return entry;
    }

    private async Task<ImmutableArray<StoredCalendarChange>> ListAsync(Call call, CancellationToken cancel) =>
        [
            .. await database.ListAsync(
                call,
                row => new StoredCalendarChange(
                    row.Text(0),
                    row.Int(1) == 0 ? null : row.Organisation(1),
                    row.Day(2),
                    new Text(row.Text(3), row.Text(4)),
                    row.Text(5),
                    row.Text(6),
                    row.Instant(7),
                    row.Int(8),
                    row.Int(9),
                    row.Text(10) == CalendarChangeRow.Done
                ),
                cancel
            ),
        ];
}
