using System.Security.Cryptography;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Projecting;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Api.Storage.Secrecy;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Backup;

/// <param name="Faults">what does not agree, one sentence each; the first hundred</param>
public sealed record VerifyReport(
    int Cases,
    int Entries,
    int WorkItems,
    int Deadlines,
    int Mails,
    int Papers,
    int Meetings,
    int MemberRows,
    int Anchors,
    int Wrong,
    ImmutableArray<string> Faults
)
{
    public bool IsWhole => Wrong == 0;
}

/// <summary>
/// Replays every case and compares the result with the tables: chain, daily anchors, state, work items, assignees, deadlines, mails,
/// papers, register rows. The tables are a pure function of the entries, so a difference means that somebody changed the database directly.
/// The operator is outside the circle of a need-to-know case. Such a case is checked but not counted, and a faulty one is reported only by
/// a mark.
/// </summary>
public sealed class Verification(
    IDatabase database,
    ReferenceDataCache referenceData,
    AnchorStore anchors,
    SettingStore settings,
    CommandProgress progress
)
{
    private const int Block = 200;

    /// <summary>So many cases are replayed side by side. Hosts may be serving from the same database.</summary>
    private const int AtOnce = 4;

    private static readonly Statement ReadIds = new(
        $"select id from {CaseRows.ForSystem} where id > $1:case order by id limit $2:int"
    );
    private static readonly Statement ReadCase = new(
        $"select state, unit_path, head, version, status, state_digest, class from {CaseRows.ForSystem} where id = $1:case"
    );
    private static readonly Statement ReadEntries = new(
        $"select {Entries.Columns}, format, digest, hash from case_events where case_id = $1:case order by number"
    );
    private static readonly Statement ReadItems = new(
        "select item, step, class, state, version, claimed_by, returned, opened_at, done_at, done_by, outcome, due, statutory, unit_path, sheet_group, part from work_items where case_id = $1:case"
    );
    private static readonly Statement ReadAssignees = new(
        "select item, person, role, organisation, how, box, returned from work_item_assignees where case_id = $1:case"
    );
    private static readonly Statement ReadKnowers = new(
        """select number, person, name, role, organisation, part, step, since, until, why, "by" from circle where case_id = $1:case"""
    );
    private static readonly Statement ReadDeadlines = new(
        """select deadline, "of", class, is_span, is_wait, work_item, statutory, start, due, passed, resting, next_at, unit_path, is_reminder, working_days, extended_by from deadlines where case_id = $1:case"""
    );
    private static readonly Statement ReadMails = new(
        "select key, kind, class, person, name, entry from outbox where case_id = $1:case"
    );
    private static readonly Statement ReadPapers = new(
        "select issuer, series, book, number, serial, code, step, paper_date, lapsed from papers where case_id = $1:case"
    );
    private static readonly Statement ReadMeetings = new(
        "select organisation, body, day, entry, class, sheet from meetings where case_id = $1:case"
    );
    private static readonly Statement ReadOpenings = new(
        "select subject_key, period from openings where case_id = $1:case"
    );
    private static readonly Statement IsRestricted = new(
        $"select 1 from {CaseRows.ForSystem} where id = $1:case and {ByClass.NeedToKnow}"
    );
    private static readonly Statement CountRecordsOf = new(
        "select count(*) from records where person in ($1:int, $3:int) and cause = $2:text"
    );
    private static readonly Statement CountRecordsAt = new(
        "select count(*) from records where organisation = $1:int and cause = $2:text"
    );
    private static readonly Statement CountMemberRows = new("select count(*) from member_rows where cause = $1:text");

    public async Task<VerifyReport> RunAsync(TextWriter? log = null, CancellationToken cancel = default)
    {
        await referenceData.RefreshAsync(cancel);
        var count = new Count();
        var last = new CaseId(Guid.Empty);
        progress.Begin("Số hồ sơ đã kiểm tra", "Cases verified");
        while (true)
        {
            var ids = await database.ListAsync(ReadIds.With(last, Block), row => row.Case(0), cancel);
            var found = new (Count Found, bool Restricted)[ids.Count];
            var parallel = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel };
            await Parallel.ForAsync(0, ids.Count, parallel, async (at, _) =>
            {
                found[at] = await CheckCaseAsync(ids[at]);
                // a concurrent change can make a case look wrong, so check again: a real fault shows every time
                for (var again = 0; found[at].Found.IsWrong && again < 2; again++)
                    found[at] = await CheckCaseAsync(ids[at]);
            });
            foreach (var (id, (ofCase, restricted)) in ids.Zip(found))
                count.Add(ofCase, restricted ? new CaseMarks(settings).Of(id) : null);
            progress.Advance(found.Count(@case => !@case.Restricted));
            if (ids.Count < Block)
                break;
            last = ids[^1];
        }
        progress.Begin("Đang kiểm tra số tổng, nhật ký và dấu niêm phong", "Verifying sums, logs and anchors");
        foreach (var fault in await SubCaseVerification.SumsAsync(database, cancel))
            count.Add(fault);
        if (await AuditLog.Chain.FindBreakAsync(database, cancel) is { } entry)
            count.Add($"the audit log breaks at entry {entry}");
        // a row number in the message would reveal how often restricted cases were read
        if (await AccessLog.Chain.FindBreakAsync(database, cancel) is not null)
            count.Add("the access log was changed");
        var sealedEntries = await anchors.CheckAsync(cancel);
        count.Anchors = sealedEntries.Anchors;
        foreach (var broken in sealedEntries.Broken)
            count.Add(
                $"the anchor of {broken.Day:yyyy-MM-dd} does not agree: an entry or paper written until then was changed, added or taken away"
            );
        var report = count.Report();
        if (log is not null)
        {
            await log.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{report.Cases} cases, {report.Entries} entries, {report.WorkItems} work items, {report.Deadlines} deadlines, {report.Mails} mails, {report.Papers} papers, {report.Meetings} meetings, {report.MemberRows} register rows replayed, {report.Anchors} anchors"
                )
            );
            foreach (var fault in report.Faults)
                await log.WriteLineAsync(fault);
            await log.WriteLineAsync(
                report.IsWhole
                    ? "everything agrees"
                    : string.Create(CultureInfo.InvariantCulture, $"{report.Wrong} disagreements")
            );
        }
        return report;

        async Task<(Count Found, bool Restricted)> CheckCaseAsync(CaseId id)
        {
            var found = new Count();
            try
            {
                return (found, await VerifyAsync(id, found, cancel));
            }
            catch (InvalidDataException)
            {
                found.Add(id, "its content cannot be read");
                return (found, await database.AnyAsync(IsRestricted.With(id), cancel));
            }
        }
    }

    /// <returns>whether the case is need-to-know</returns>
    private async Task<bool> VerifyAsync(CaseId id, Count count, CancellationToken cancel)
    {
        var (unitPath, head, version, status, restricted) = ("", Array.Empty<byte>(), 0, "", false);
        byte[]? stored = null,
            digest = null;
        var entries = new List<CaseEntry>();
        var (previous, broken, destroyed) = (EventChain.Start, (int?)null, false);
        var rows = new Rows();
        var openings = new List<(byte[] Key, string? Period)>();
        await database.ReadAsync(cancel, new Query(ReadCase.With(id), row =>
            {
                (unitPath, head, version, status, restricted) = (
                    row.Text(1),
                    row.Bytes(2),
                    row.Int(3),
                    row.Text(4),
                    ((Confidentiality)row.Int(6)).IsNeedToKnow()
                );
                (stored, digest) = (row.DecryptedBytesOrNull(0), row.BytesOrNull(5));
            }), new Query(ReadEntries.With(id), row =>
            {
                entries.Add(Entries.Read(row));
                destroyed |= row.BytesOrNull(7) is null;
                if (broken is null && !CaseStore.Fits(id, row, entries.Count, previous))
                    broken = row.Int(0);
                previous = row.Bytes(10);
            }), new Query(ReadItems.With(id), row => rows.Put(
                    new WorkItemRow
                    {
                        CaseId = id,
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
                        UnitPath = row.Text(13),
                        SheetGroup = row.TextOrNull(14),
                        Part = row.TextOrNull(15),
                    }
                )), new Query(ReadAssignees.With(id), row => rows.Put(
                    new WorkItemAssigneeRow
                    {
                        CaseId = id,
                        Item = row.Int(0),
                        Person = row.Person(1),
                        Role = row.Text(2),
                        Organisation = row.Organisation(3),
                        How = row.Text(4),
                        Box = row.Text(5),
                        Returned = row.Flag(6),
                    }
                )), new Query(ReadKnowers.With(id), row => rows.Put(
                    new KnowerRow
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
                    }
                )), new Query(ReadDeadlines.With(id), row => rows.Put(
                    new DeadlineRow
                    {
                        CaseId = id,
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
                        UnitPath = row.Text(12),
                        IsReminder = row.Flag(13),
                        WorkingDays = row.IntOrNull(14),
                        ExtendedBy = row.Int(15),
                    }
                )), new Query(ReadMails.With(id), row => rows.Mails[row.Text(0)] = new(row.Text(1), (Confidentiality)row.Int(2), row.Person(3), row.Text(4), row.IntOrNull(5))), new Query(ReadPapers.With(id), row => rows.Put(
                    new PaperRow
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
                    }
                )), new Query(FrozenPaperStore.ReadOfCase.With(id), row => VerifyPaper(id, row, count)), new Query(ReadOpenings.With(id), row => openings.Add((row.Bytes(0), row.TextOrNull(1)))), new Query(ReadMeetings.With(id), row => rows.Put(
                    new MeetingRow
                    {
                        Organisation = row.Organisation(0),
                        Body = row.Text(1),
                        Day = row.Day(2),
                        CaseId = id,
                        Entry = row.Int(3),
                        Class = (Confidentiality)row.Int(4),
                        Sheet = row.DecryptedText(5),
                    }
                )));
        count.Cases++;
        count.Entries += entries.Count;
        if (broken is { } at)
            count.Add(id, $"the chain breaks at entry {at}");
        if (!previous.AsSpan().SequenceEqual(head))
            count.Add(id, "the chain does not end where the case says");
        // A payload that was destroyed on purpose leaves the chain whole and nothing to replay.
        if (destroyed || entries.Count == 0)
            return restricted;
        var replayed = new Rows();
        CaseState? state = null;
        foreach (var entry in entries)
        {
            var before = state;
            state = entry.ApplyTo(before);
            replayed.Apply(
                entry.Number,
                Projection.Of(
                    before,
                    state,
                    entry,
                    referenceData.Current.Definitions.Find(state.DefinitionVersion),
                    unitPath,
                    moved: before is null || before.Organisation != state.Organisation
                )
            );
            await VerifyRegisterAsync(id, entry, count, cancel);
        }
        var text = CaseJson.WriteUtf8(state!);
        if (
            !(
                stored is not null ? Packed.Open(stored).SequenceEqual(text)
                : state!.IsClosed ? SHA256.HashData(text).AsSpan().SequenceEqual(digest)
                : version == 1
            )
        )
            count.Add(id, "the state is not what the entries give");
        if (
            state is { Occasion: { } occasion, Outcome: not CaseEnds.Discarded }
                ? openings is not [var opening]
                    || opening.Period != occasion.Period?.Id
                    || !opening
                        .Key.AsSpan()
                        .SequenceEqual(
                            SubjectKeys.Of(
                                entries[0].Events.OfType<CaseOpened>().Single().Subject,
                                occasion,
                                settings.SubjectKey
                            )
                        )
                : openings.Count > 0
        )
            count.Add(id, "what it was opened for is not what its first entry says");
        if (state!.Version != version || CaseStatusNames.NameOf(state.Status) != status)
            count.Add(id, "version or status is not that of the state");
        rows.Compare(replayed, unitPath, id, count);
        if (state.Parent is not null && await SubCaseVerification.RowAsync(database, state, cancel) is { } fault)
            count.Add(id, fault);
        return restricted;
    }

    private static void VerifyPaper(CaseId id, Row row, Count count)
    {
        if (!FrozenPaperStore.IsIntact(row))
            count.Add(id, $"the stored paper {row.Text(1)} does not fit its seal");
    }

    private async Task VerifyRegisterAsync(CaseId id, CaseEntry entry, Count count, CancellationToken cancel)
    {
        var all = entry.Events.OfType<RegisterChanged>().SelectMany(changed => changed.Effects).ToArray();
        await VerifyRecordsAsync(id, entry, [.. all.OfType<RecordEffect>()], count, cancel);
        var effects = all.OfType<MemberEffect>().Count();
        var found = 0;
        if (effects == 0)
            return;
        await database.ReadAsync(
            cancel,
            new Query(CountMemberRows.With(Concealed.Cause(StepRows.CauseOf(id, entry.Number))), row =>
                found = row.Int(0)
            )
        );
        count.MemberRows += found;
        if (found < effects)
            count.Add(
                id,
                $"entry {entry.Number} changed the register {effects} times, the register has {found} rows of it"
            );
    }

    private async Task VerifyRecordsAsync(
        CaseId id,
        CaseEntry entry,
        RecordEffect[] noted,
        Count count,
        CancellationToken cancel
    )
    {
        foreach (
            var of in noted.GroupBy(effect =>
                (effect.Organisation, Person: effect.Organisation is null ? effect.Of : null)
            )
        )
        {
            var found = 0;
            var cause = StepRows.CauseOf(id, entry.Number);
            await database.ReadAsync(
                cancel,
                new Query(
                    of.Key.Organisation is { } at
                        ? CountRecordsAt.With(at, cause)
                        : CountRecordsOf.With(of.Key.Person, cause, Concealed.Alias(of.Key.Person)),
                    row => found = row.Int(0)
                )
            );
            if (found != of.Count())
                count.Add(id, $"entry {entry.Number} noted {of.Count()} things, the register has {found} of them");
        }
    }

    private sealed class Count
    {
        private const int Most = 100;
        private readonly List<string> faults = [];
        private int wrong;

        public int Cases,
            Entries,
            WorkItems,
            Deadlines,
            Mails,
            Papers,
            Meetings,
            MemberRows,
            Anchors;

        public bool IsWrong => wrong > 0;

        public void Add(CaseId id, string fault) => Add($"{id}: {fault}");

        public void Add(string fault)
        {
            wrong++;
            if (faults.Count < Most)
                faults.Add(fault);
        }

        /// <param name="mark">the mark of a need-to-know case; null: the case is reported in full</param>
        public void Add(Count count, string? mark)
        {
            if (mark is not null)
            {
                if (count.wrong > 0)
                    Add($"restricted case {mark}: does not agree with its entries");
                return;
            }
            (Cases, Entries, WorkItems, Deadlines) = (
                Cases + count.Cases,
                Entries + count.Entries,
                WorkItems + count.WorkItems,
                Deadlines + count.Deadlines
            );
            (Mails, Papers, Meetings, MemberRows) = (
                Mails + count.Mails,
                Papers + count.Papers,
                Meetings + count.Meetings,
                MemberRows + count.MemberRows
            );
            wrong += count.wrong;
            faults.AddRange(count.faults.Take(Math.Max(0, Most - faults.Count)));
        }

        public VerifyReport Report() =>
            new(Cases, Entries, WorkItems, Deadlines, Mails, Papers, Meetings, MemberRows, Anchors, wrong, [.. faults]);
    }

    /// <summary>A mail of the outbox, without what became of it.</summary>
    private sealed record Envelope(string Kind, Confidentiality Class, PersonId Person, string Name, int? Entry);

    /// <summary>The rows of a case, by key.</summary>
    private sealed class Rows
    {
        private readonly Dictionary<int, WorkItemRow> items = [];
        private readonly Dictionary<(int, PersonId), WorkItemAssigneeRow> assignees = [];
        private readonly Dictionary<int, DeadlineRow> deadlines = [];
        private readonly Dictionary<int, KnowerRow> knowers = [];
        private readonly Dictionary<(OrganisationId, string, int, string), PaperRow> papers = [];

        private readonly Dictionary<(int, OrganisationId, string), MeetingRow> meetings = [];

        public Dictionary<string, Envelope> Mails { get; } = [];

        public void Put(WorkItemRow row) => items[row.Item] = row;

        public void Put(WorkItemAssigneeRow row) => assignees[(row.Item, row.Person)] = row;

        public void Put(KnowerRow row) => knowers[row.Number] = row;

        public void Put(DeadlineRow row) => deadlines[row.Deadline] = row;

        public void Put(MeetingRow row) => meetings[(row.Entry, row.Organisation, row.Body)] = row;

        public void Put(PaperRow row) => papers[(row.Issuer, row.Series, row.Book, row.Number)] = row;

        public void Apply(int entry, ProjectedRows rows)
        {
            foreach (var row in rows.WorkItems)
                Put(row);
            foreach (var row in rows.Assignees)
                Put(row);
            foreach (var left in rows.Left)
                assignees.Remove(left);
            foreach (var row in rows.Knowers)
                Put(row);
            if (rows.DrawsCircle)
            {
                foreach (var past in assignees.Where(pair => pair.Value.Box == WorkItemAssigneeRow.Past).ToArray())
                    assignees.Remove(past.Key);
                foreach (var done in items.Values.Where(item => item.DoneBy is not null).ToArray())
                    Put(done with { DoneBy = null });
            }
            foreach (var ended in rows.EndedDeadlines)
                deadlines.Remove(ended);
            foreach (var row in rows.Deadlines)
                Put(row);
            foreach (var row in rows.Mails)
                Mails.TryAdd(row.Key, new(row.Kind, row.Class, row.Person, row.Name, entry));
            foreach (var row in rows.Papers)
                Put(row);
            foreach (var row in rows.Meetings)
                Put(row);
            foreach (var taken in meetings.Keys.Where(key => key.Item1 >= rows.VoidMeetingsFrom).ToArray())
                meetings.Remove(taken);
            foreach (var code in rows.LapsedPapers)
            foreach (var row in papers.Values.Where(row => row.Code == code).ToArray())
                Put(row with { Lapsed = true });
        }

        public void Compare(Rows replayed, string unitPath, CaseId id, Count count)
        {
            count.WorkItems += items.Count;
            count.Deadlines += deadlines.Count;
            count.Mails += Mails.Count;
            count.Papers += papers.Count;
            count.Meetings += meetings.Count;
            // A reorganisation may have rewritten the unit path, and the entries do not record that.
            Compare(
                items.ToDictionary(pair => pair.Key, pair => pair.Value with { UnitPath = unitPath }),
                replayed.items,
                "work item",
                id,
                count
            );
            Compare(assignees, replayed.assignees, "assignee", id, count);
            Compare(knowers, replayed.knowers, "row of the circle", id, count);
            Compare(
                deadlines.ToDictionary(pair => pair.Key, pair => pair.Value with { UnitPath = unitPath }),
                replayed.deadlines,
                "deadline",
                id,
                count
            );
            // Mails from earlier releases name no entry.
            Compare(
                Mails,
                replayed.Mails.ToDictionary(
                    pair => pair.Key,
                    pair =>
                        Mails.TryGetValue(pair.Key, out var there) && there.Entry is null
                            ? pair.Value with
                            {
                                Entry = null,
                            }
                            : pair.Value
                ),
                "mail",
                id,
                count
            );
            Compare(papers, replayed.papers, "paper", id, count);
            Compare(meetings, replayed.meetings, "meeting", id, count);
        }

        private static void Compare<TKey, TRow>(
            Dictionary<TKey, TRow> stored,
            Dictionary<TKey, TRow> replayed,
            string what,
            CaseId id,
            Count count
        )
            where TKey : notnull
        {
            foreach (var (key, row) in replayed)
                if (!stored.TryGetValue(key, out var there))
                    count.Add(id, $"{what} {key} is missing");
                else if (!EqualityComparer<TRow>.Default.Equals(there, row))
                    count.Add(id, $"{what} {key} is not what the entries give");
            foreach (var key in stored.Keys)
                if (!replayed.ContainsKey(key))
                    count.Add(id, $"{what} {key} is in no entry");
        }
    }
}
