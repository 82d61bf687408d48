using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>A case with all its rows, as the tables hold them.</summary>
internal sealed class CaseAsStored(Row row)
{
    public const string Columns = "state, unit_path, head, version, status, state_digest, class, id";

    public byte[]? State { get; } = row.DecryptedBytesOrNull(0);
    public string UnitPath { get; } = row.Text(1);
    public byte[] Head { get; } = row.Bytes(2);
    public int Version { get; } = row.Int(3);
    public string Status { get; } = row.Text(4);
    public byte[]? StateDigest { get; } = row.BytesOrNull(5);
    public bool IsRestricted { get; } = ((Confidentiality)row.Int(6)).IsNeedToKnow();
    public CaseId Id { get; } = row.Case(7);

    public List<CaseEntry> History { get; } = [];
    public CaseRowSet Tables { get; } = new();
    public List<(byte[] Key, string? Period)> Openings { get; } = [];

    public List<IndexRow> Indexed { get; } = [];
    public List<FrozenPaper> IntactPapers { get; } = [];

    /// <summary>The stored papers that do not match their seals.</summary>
    public List<string> AlteredPapers { get; } = [];

    public byte[] EndOfChain { get; private set; } = EventChain.Start;

    /// <summary>The number of the first entry that does not fit the chain.</summary>
    public int? BrokenAt { get; private set; }

    /// <summary>
    /// True if the payload of an entry was destroyed on purpose. The hash chain stays valid, but the case cannot be
    /// replayed.
    /// </summary>
    public bool IsDestroyed { get; private set; }

    public void AddEntry(Row stored)
    {
        var payload = EventChain.PayloadOf(stored);
        var entry = Entries.WithEvents(stored, payload.IsEmpty ? [] : CaseJson.ReadEvents(payload));
        History.Add(entry);
        IsDestroyed |= payload.IsEmpty;
        if (entry.Number != History.Count || !EventChain.IsEntryIntact(Id, entry, payload, stored, EndOfChain))
            BrokenAt ??= entry.Number;
        EndOfChain = stored.Bytes(10);
    }

    public void AddPaper(Row paper)
    {
        if (FrozenPaperStore.ReadIntact(paper) is { } intact)
            IntactPapers.Add(intact);
        else
            AlteredPapers.Add(paper.Text(1));
    }
}

/// <summary>Reads all cases of a range of ids, with one query for each table.</summary>
internal static class CaseBatch
{
    private static readonly Statement ReadCases = new(
        $"select {CaseAsStored.Columns} from {CaseRows.ForSystem} where id between $1:case and $2:case order by id"
    );
    private static readonly Statement ReadEntries = SelectInRange(
        "case_events",
        $"{Entries.Columns}, format, digest, hash",
        "order by case_id, number"
    );
    private static readonly Statement ReadFrozenPapers = SelectInRange("frozen_papers", FrozenPaperStore.Columns);
    private static readonly Statement ReadItems = SelectInRange(
        "work_items",
        "item, step, class, state, version, claimed_by, returned, opened_at, done_at, done_by, outcome, due, statutory, sheet_group, part"
    );
    private static readonly Statement ReadAssignees = SelectInRange(
        "work_item_assignees",
        "item, person, role, organisation, how, box, returned"
    );
    private static readonly Statement ReadAccessList = SelectInRange(
        "circle",
        "number, person, name, role, organisation, part, step, since, until, why, \"by\""
    );
    private static readonly Statement ReadDeadlines = SelectInRange(
        "deadlines",
        "deadline, \"of\", class, is_span, is_wait, work_item, statutory, start, due, passed, resting, next_at, is_reminder, working_days, extended_by, excused_until"
    );
    private static readonly Statement ReadPapers = SelectInRange(
        "papers",
        "issuer, series, book, number, serial, code, step, paper_date, lapsed"
    );
    private static readonly Statement ReadMeetings = SelectInRange(
        "meetings",
        "organisation, body, day, entry, class, sheet"
    );
    private static readonly Statement ReadMails = SelectInRange("outbox", "key, kind, class, person, name, entry");
    private static readonly Statement ReadIndexed = SelectInRange("search_texts", IndexRow.Columns);
    private static readonly Statement ReadOpenings = SelectInRange("openings", "subject_key, period");

    public static async Task<CaseAsStored[]> ReadAsync(
        IDatabase database,
        CaseId first,
        CaseId last,
        CancellationToken cancel
    )
    {
        var cases = new OrderedDictionary<CaseId, CaseAsStored>();
        await database.ReadAsync(
            cancel,
            new Query(ReadCases.With(first, last), row => cases[row.Case(row.LastColumn)] = new(row)),
            QueryInto(ReadEntries, (@case, row) => @case.AddEntry(row)),
            QueryInto(ReadFrozenPapers, (@case, row) => @case.AddPaper(row)),
            QueryInto(ReadItems, (@case, row) => @case.Tables.Put(WorkItemOf(@case, row))),
            QueryInto(ReadAssignees, (@case, row) => @case.Tables.Put(AssigneeOf(@case.Id, row))),
            QueryInto(ReadAccessList, (@case, row) => @case.Tables.Put(ReadAccessGrant(@case.Id, row))),
            QueryInto(ReadDeadlines, (@case, row) => @case.Tables.Put(DeadlineOf(@case, row))),
            QueryInto(ReadPapers, (@case, row) => @case.Tables.Put(PaperOf(@case.Id, row))),
            QueryInto(ReadMeetings, (@case, row) => @case.Tables.Put(MeetingOf(@case.Id, row))),
            QueryInto(ReadMails, (@case, row) => @case.Tables.Mails[row.Text(0)] = EnvelopeOf(row)),
            QueryInto(ReadIndexed, (@case, row) => @case.Indexed.Add(IndexRow.Read(row))),
            QueryInto(ReadOpenings, (@case, row) => @case.Openings.Add((row.Bytes(0), row.TextOrNull(1))))
        );
        return [.. cases.Values];

        Query QueryInto(Statement statement, Action<CaseAsStored, Row> add) => new(statement.With(first, last), row =>
            {
                // a host may open a case between two of these queries
                if (cases.TryGetValue(row.Case(row.LastColumn), out var @case))
                    add(@case, row);
            });
    }

    /// <summary>
    /// Builds a query for the rows of a range of cases. It adds the id of the case as the last column.
    /// </summary>
    public static Statement SelectInRange(string table, string columns, string order = "") =>
        new($"select {columns}, case_id from {table} where case_id between $1:case and $2:case {order}");

    private static CaseRowSet.Envelope EnvelopeOf(Row row) =>
        new(row.Text(1), (Confidentiality)row.Int(2), row.Person(3), row.Text(4), row.IntOrNull(5));

    /// <summary>The unit path is that of the case. A reorganisation may have rewritten it, and the entries do not record that.</summary>
    private static WorkItemRow WorkItemOf(CaseAsStored @case, Row row) =>
        new()
        {
            CaseId = @case.Id,
            Item = row.Int(0),
            Step = row.Text(1),
            Class = (Confidentiality)row.Int(2),
            State = row.Text(3),
            Version = row.Int(4),
            ClaimedBy = row.PersonOrNull(5),
            Returned = row.Flag(6),
            OpenedAt = row.Instant(7),
            DoneAt = row.InstantOrNull(8),
            DoneBy = row.PersonOrNull(9),
            Outcome = row.TextOrNull(10),
            Due = row.DayOrNull(11),
            Statutory = row.Flag(12),
            UnitPath = @case.UnitPath,
            SheetGroup = row.TextOrNull(13),
            Part = row.TextOrNull(14),
        };

    private static WorkItemAssigneeRow AssigneeOf(CaseId id, Row row) =>
        new()
        {
            CaseId = id,
            Item = row.Int(0),
            Person = row.Person(1),
            Role = row.Text(2),
            Organisation = row.Organisation(3),
            How = row.Text(4),
            Box = row.Text(5),
            Returned = row.Flag(6),
        };

    private static AccessGrantRow ReadAccessGrant(CaseId id, Row row) =>
        new()
        {
            CaseId = id,
            Number = row.Int(0),
            Person = row.RevealedPersonOrNull(1),
            Name = row.DecryptedText(2),
            Role = row.Text(3),
            Organisation = row.Organisation(4),
            Part = row.Text(5),
            Step = row.TextOrNull(6),
            Since = row.Instant(7),
            Until = row.InstantOrNull(8),
            Why = row.DecryptedTextOrNull(9),
            By = row.Text(10),
        };

    private static DeadlineRow DeadlineOf(CaseAsStored @case, Row row) =>
        new()
        {
            CaseId = @case.Id,
            Deadline = row.Int(0),
            Of = row.Text(1),
            Class = (Confidentiality)row.Int(2),
            IsSpan = row.Flag(3),
            IsWait = row.Flag(4),
            WorkItem = row.IntOrNull(5),
            Statutory = row.Flag(6),
            Start = row.Day(7),
            Due = row.Day(8),
            Passed = row.Flag(9),
            Resting = row.Flag(10),
            NextAt = row.InstantOrNull(11),
            UnitPath = @case.UnitPath,
            IsReminder = row.Flag(12),
            WorkingDays = row.IntOrNull(13),
            ExtendedBy = row.Int(14),
            ExcusedUntil = row.DayOrNull(15),
        };

    private static PaperRow PaperOf(CaseId id, Row row) =>
        new()
        {
            Issuer = row.Organisation(0),
            Series = row.Text(1),
            Book = row.Int(2),
            Number = row.Text(3),
            Serial = row.Int(4),
            CaseId = id,
            Code = row.Text(5),
            Step = row.Text(6),
            PaperDate = row.Day(7),
            Lapsed = row.Flag(8),
        };

    private static MeetingRow MeetingOf(CaseId id, Row row) =>
        new()
        {
            Organisation = row.Organisation(0),
            Body = row.Text(1),
            Day = row.Day(2),
            CaseId = id,
            Entry = row.Int(3),
            Class = (Confidentiality)row.Int(4),
            Sheet = row.DecryptedText(5),
        };
}
