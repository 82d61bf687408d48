using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Secrecy;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.History;

/// <summary>All SQL statements of the hot path. Both databases use the same text.</summary>
internal static class StepStatements
{
    public static readonly Statement ReadCase = new(
        $"select {StoredCases.Of("cases")}, version, unit_path, head, (select version from register_version where id = 1) from {CaseRows.ForSystem} where id = $1",
        Case
    );

    public static readonly Statement ReadRegisterVersion = new("select version from register_version where id = 1");

    public static readonly Statement ReadIdempotency = new(
        "select body, case_id, entry, answer from idempotency where request = $1",
        Bytes
    );

    public static readonly Statement ReadOpenSubject = new(
        "select case_id from open_subjects where procedure = $1 and subject_key = $2",
        Str,
        Bytes
    );

    public static readonly Statement ReadHash = new(
        "select hash from case_events where case_id = $1 and number = $2",
        Case,
        Int
    );

    public static readonly Statement ReadHistory = new(
        "select record, valid_from, valid_to, recorded_at, cause from member_rows where person = $1 order by id",
        Int
    );

    /// <summary>The number of persons in one statement that reads many persons.</summary>
    public const int Many = 50;

    public static readonly ManyStatement ReadHistories = new(
        "select record, valid_from, valid_to, recorded_at, cause, person from member_rows where person in ($keys) order by id",
        Int
    );

    public static readonly ManyStatement ReadAccounts = new(
        "select distinct person from accounts where person in ($keys) and enabled",
        Int
    );

    // if several rows of a person cover the day, the one written last counts
    public static readonly Statement ReadRoll = new(
        """
        select record, case when exists (select 1 from persons p where p.id = r.person and p.email is not null) then 1 else 0 end from member_rows r where organisation = $1 and valid_from <= $2 and (valid_to is null or valid_to >= $2)
        and not exists (select 1 from member_rows n where n.person = r.person and n.id > r.id and n.valid_from <= $2 and (n.valid_to is null or n.valid_to >= $2))
        order by person
        """,
        Int,
        Day
    );

    public static readonly Statement ReadPeopleAt = new(
        "select distinct person from member_rows where organisation = $1 and (valid_to is null or valid_to >= $2)",
        Int,
        Day
    );

    public static readonly Statement ReadAccount = new(
        "select 1 from accounts where person = $1 and enabled limit 1",
        Int
    );

    public static readonly Statement ReadPapers = new(
        "select number, state from papers where issuer = $1 and series = $2 and book = $3 and (serial = $4 or number = $5)",
        Int,
        Str,
        Int,
        Int,
        Str
    );

    public static readonly Statement ReadSamePaper = new(
        "select number from papers where issuer = $1 and series = $2 and book = $3 and code = $4 and paper_date = $5 and not lapsed",
        Int,
        Str,
        Int,
        Str,
        Day
    );

    public static readonly Statement ReadLastPaper = new(
        """
        select coalesce(max(last), 0) from (
          select max(serial) as last from papers where issuer = $1 and series = $2 and book = $3 union all select last from paper_books where issuer = $1 and series = $2 and book = $3) as used
        """,
        Int,
        Str,
        Int
    );

    /// <summary>The newest book up to a day that holds numbers.</summary>
    public static readonly Statement ReadPaperBook = new(
        """
        select max(book) from (
          select max(book) as book from papers where issuer = $1 and series = $2 and book <= $3 union all select max(book) from paper_books where issuer = $1 and series = $2 and book <= $3) as begun
        """,
        Int,
        Str,
        Int
    );

    public static readonly Statement ReadFile = new(
        "select 1 from files where id = $1 and size >= 0 and (case_id is null or case_id = $2)",
        Str,
        Case
    );

    public static readonly Statement ReadDraft = new(
        "select data from drafts where case_id = $1 and item = $2 order by at desc limit 1",
        Case,
        Int
    );

    // the class of the reader's own work in the case shows whether the reader is in its circle
    public static readonly Statement ReadMeetings = new(
        $"""
        select m.sheet, c.number, m.class, c.unit_path,
        (select max(w.class) from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item where a.case_id = m.case_id and a.person = $4)
        from meetings m join {CaseRows.ForSystem} c on c.id = m.case_id join case_events e on e.case_id = m.case_id and e.number = m.entry
        where m.organisation = $1 and m.body = $2 and m.day = $3 and m.case_id <> $5 order by e.at desc, c.number desc
        """,
        Int,
        Str,
        Day,
        Int,
        Case
    );

    // if only the month or year of birth is known, birth_date holds its first day
    public static readonly Statement FindApplicant = new(
        """
        select id, name, cell from persons where search = $1 and state in ('sympathiser', 'applicant')
        and (birth_date = $2 or birth_date = $3 and birth_known = 1 or birth_date = $4 and birth_known = 2) order by birth_known, id
        """,
        Str,
        Day,
        Day,
        Day
    );

    public static readonly Statement InsertEvent = new(
        """
        insert into case_events (case_id, number, at, person, person_name, role, organisation, event_date, format, digest, hash, payload)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)
        """,
        Case,
        Int,
        Long,
        Int,
        Str,
        Str,
        Int,
        Day,
        Int,
        Bytes,
        Bytes,
        Bytes
    )
    {
        PutsRow = true,
    };

    public static readonly Statement InsertCase = new(
        """
        insert into cases (id, number, procedure, definition_version, organisation, unit_path, subject_kind, subject_person, subject_name, search, class, status, outcome,
        opened_at, closed_at, version, faults, head, state, state_digest, period, parent, parent_row)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23)
        """,
        Case,
        Str,
        Str,
        Str,
        Int,
        Str,
        Str,
        Int,
        Str,
        Str,
        Int,
        Str,
        Str,
        Long,
        Long,
        Int,
        Int,
        Bytes,
        Bytes,
        Bytes,
        Str,
        Case,
        Long
    )
    {
        PutsRow = true,
    };

    // most steps change nothing that lists show: then no index is touched
    public static readonly Statement UpdateState = new(
        "update cases set version = $2, head = $3, state = $4, state_digest = $5 where id = $1 and version = $2 - 1",
        Case,
        Int,
        Bytes,
        Bytes,
        Bytes
    );

    public static readonly Statement UpdateCase = new(
        """
        update cases set version = $2, head = $3, state = $4, organisation = $5, unit_path = $6, subject_name = $7, search = $8, status = $9, outcome = $10, closed_at = $11, faults = $12,
        definition_version = $13, state_digest = $14, class = $15 where id = $1 and version = $2 - 1
        """,
        Case,
        Int,
        Bytes,
        Bytes,
        Int,
        Str,
        Str,
        Str,
        Str,
        Str,
        Long,
        Int,
        Str,
        Bytes,
        Int
    );

    public static readonly Statement PutWorkItem = new(
        """
        insert into work_items (case_id, item, step, class, state, version, claimed_by, returned, opened_at, done_at, done_by, outcome, due, statutory, unit_path, sheet_group, part)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17)
        on conflict (case_id, item) do update set step = excluded.step, class = excluded.class, state = excluded.state, version = excluded.version, claimed_by = excluded.claimed_by,
        returned = excluded.returned, done_at = excluded.done_at, done_by = excluded.done_by, outcome = excluded.outcome, due = excluded.due, statutory = excluded.statutory, unit_path = excluded.unit_path,
        sheet_group = excluded.sheet_group, part = excluded.part
        """,
        Case,
        Int,
        Str,
        Int,
        Str,
        Int,
        Int,
        Flag,
        Long,
        Long,
        Int,
        Str,
        Day,
        Flag,
        Str,
        Str,
        Str
    )
    {
        PutsRow = true,
    };

    public static readonly Statement PutAssignee = new(
        """
        insert into work_item_assignees (case_id, item, person, role, organisation, how, box, returned) values ($1, $2, $3, $4, $5, $6, $7, $8)
        on conflict (case_id, item, person) do update set role = excluded.role, organisation = excluded.organisation, how = excluded.how, box = excluded.box, returned = excluded.returned
        """,
        Case,
        Int,
        Int,
        Str,
        Int,
        Str,
        Str,
        Flag
    )
    {
        PutsRow = true,
    };

    public static readonly Statement PutDeadline = new(
        """
        insert into deadlines (case_id, deadline, "of", is_span, is_wait, work_item, statutory, start, due, passed, resting, next_at, unit_path, class, is_reminder, working_days, extended_by)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17)
        on conflict (case_id, deadline) do update set "of" = excluded."of", work_item = excluded.work_item, statutory = excluded.statutory, class = excluded.class, start = excluded.start, due = excluded.due, passed = excluded.passed,
        resting = excluded.resting, next_at = excluded.next_at, unit_path = excluded.unit_path, working_days = excluded.working_days, extended_by = excluded.extended_by, claimed_until = null
        """,
        Case,
        Int,
        Str,
        Flag,
        Flag,
        Int,
        Flag,
        Day,
        Day,
        Flag,
        Flag,
        Long,
        Str,
        Int,
        Flag,
        Int,
        Int
    )
    {
        PutsRow = true,
    };

    public static readonly Statement EndDeadline = new(
        "delete from deadlines where case_id = $1 and deadline = $2",
        Case,
        Int
    );

    // A person without an address gets no mail, and the row records that. The others read it in the morning mail. A mail that was taken
    // back before it was sent may be queued again.
    public static readonly Statement QueueMail = new(
        """
        insert into outbox (key, kind, case_id, class, person, name, address, entry, queued_at, due_at, attempts, state)
        select $1, $2, $3, $4, $5, $6, p.email, $7, $8, $9, 0, case
            when p.email is null and ($2 = 'invitation' or not exists (select 1 from mail_choices where person = $5 and phone is not null)) then 'no-address'
            when $2 = 'invitation' then 'queued' else 'gathering' end
        from (select 1) one left join persons p on p.id = $5 where true
        on conflict (key) do update set state = excluded.state, due_at = excluded.due_at where outbox.state = 'outdated'
        """,
        Str,
        Str,
        Case,
        Int,
        Int,
        Str,
        Int,
        Long,
        Long
    );

    /// <summary>Cancels the unsent mails of entries that were taken back. Reminders are checked one by one instead.</summary>
    public static readonly Statement OutdateMails = new(
        "update outbox set state = 'outdated' where case_id = $1 and entry >= $2 and entry < $3 and kind <> 'reminder' and state in ('gathering', 'queued', 'bounced', 'given-up')",
        Case,
        Int,
        Int
    );

    public static readonly Statement OutdateReminders = new(
        "update outbox set state = 'outdated' where case_id = $1 and key like $2 and state = 'gathering'",
        Case,
        Str
    );

    public static readonly Statement ReadNoticeReaders = new(
        "select distinct person from outbox where case_id = $1 and entry >= $2 and kind = 'notice' and state in ('gathered', 'accepted', 'not-configured')",
        Case,
        Int
    );

    public static readonly Statement TakePaper = new(
        "insert into papers (issuer, series, book, number, serial, case_id, code, step, paper_date, lapsed) values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)",
        Int,
        Str,
        Int,
        Str,
        Int,
        Case,
        Str,
        Str,
        Day,
        Flag
    );

    /// <summary>Releases a held number when its paper is issued.</summary>
    public static readonly Statement EndHold = new(
        "delete from papers where issuer = $1 and series = $2 and book = $3 and serial = $4 and state = 'held'",
        Int,
        Str,
        Int,
        Int
    );

    public static readonly Statement LapsePapers = new(
        "update papers set lapsed = true where case_id = $1 and code = $2",
        Case,
        Str
    );

    public static readonly Statement PutMeeting = new(
        "insert into meetings (organisation, body, day, case_id, entry, class, sheet) values ($1, $2, $3, $4, $5, $6, $7)",
        Int,
        Str,
        Day,
        Case,
        Int,
        Int,
        Str
    );

    public static readonly Statement DropMeeting = new(
        "delete from meetings where case_id = $1 and entry = $2",
        Case,
        Int
    );

    public static readonly Statement DropMeetings = new(
        "delete from meetings where case_id = $1 and entry >= $2",
        Case,
        Int
    );

    public static readonly Statement OpenSubject = new(
        "insert into open_subjects (procedure, subject_key, case_id) values ($1, $2, $3)",
        Str,
        Bytes,
        Case
    )
    {
        PutsRow = true,
    };

    // the user has said that this person is not one of those with the same name and birthday
    public static readonly Statement OpenAnother = new(
        "insert into open_subjects (procedure, subject_key, another, case_id) select $1, $2, coalesce(max(another) + 1, 0), $3 from open_subjects where procedure = $1 and subject_key = $2",
        Str,
        Bytes,
        Case
    );

    // does nothing if this case already has the row; a row of another case does not count
    public static readonly Statement KeepSubject = new(
        "insert into open_subjects (procedure, subject_key, case_id) select $1, $2, $3 where not exists (select 1 from open_subjects where procedure = $1 and subject_key = $2 and case_id = $3)",
        Str,
        Bytes,
        Case
    );

    public static readonly Statement ReadOpening = new(
        $"select o.case_id, c.number from openings o left join {CaseRows.ForSystem} c on c.id = o.case_id where o.procedure = $1 and o.subject_key = $2",
        Str,
        Bytes
    );

    public static readonly Statement InsertOpening = new(
        "insert into openings (procedure, subject_key, case_id, period) values ($1, $2, $3, $4)",
        Str,
        Bytes,
        Case,
        Str
    )
    {
        PutsRow = true,
    };

    public static readonly Statement DropOpening = new("delete from openings where case_id = $1", Case);

    public static readonly Statement SetSubjectPerson = new(
        "update cases set subject_person = $2 where id = $1",
        Case,
        Int
    );

    private const string Earlier =
        $"{CaseRows.NotDiscarded} and procedure = $2 and id <> $3 and ($4 = '' or period < $4) order by opened_at desc, number desc limit 24";

    public static readonly Statement ReadEarlierOfPerson = new(
        $"select id, period, outcome from {CaseRows.ForSystem} where subject_person = $1 and {Earlier}",
        Int,
        Str,
        Case,
        Str
    );

    public static readonly Statement ReadEarlierOfPlace = new(
        $"select id, period, outcome from {CaseRows.ForSystem} where unit_path = $1 and subject_kind = 'organisation' and {Earlier}",
        Str,
        Str,
        Case,
        Str
    );

    /// <summary>Reads the other cases that wait for a person at a step, oldest first.</summary>
    public static readonly Statement ReadWaiting = new(
        $"""
        select c.id, c.number, c.subject_name, c.organisation from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item join {CaseRows.ForViewer} c on c.id = a.case_id
        where a.person = $1 and a.box in ('mine', 'queue') and w.state = 'open' and w.step = $3 and w.{ByClass.Open} and c.procedure = $2 and c.status = 'running' and c.id <> $4
        order by c.opened_at, c.number limit 200
        """,
        Int,
        Str,
        Str,
        Case
    );

    // replaced records are skipped here, but stay in the table for queries about what was known earlier
    private const string Noted = """
        and r.kind = $2 and (r.state is null or r.state = 'under-review') and not exists (select 1 from records n where n.{0} = $1 and n.kind = $2 and n.replaces = r.id) order by r.valid_from, r.id
        """;

    public static readonly ManyStatement ReadRecordsOfPeople = new(
        """
        select r.id, r.valid_from, r.valid_to, r.data, r.state, r.person from records r
        where r.person in ($keys) and r.kind = $1 and (r.state is null or r.state = 'under-review')
        and not exists (select 1 from records n where n.person = r.person and n.kind = $1 and n.replaces = r.id)
        order by r.person, r.valid_from, r.id
        """,
        Int,
        Str
    );

    public static readonly Statement ReadRecordsOfPerson = new(
        $"select r.id, r.valid_from, r.valid_to, r.data, r.state from records r where r.person = $1 {Noted.Replace("{0}", "person", StringComparison.Ordinal)}",
        Int,
        Str
    );

    public static readonly Statement ReadRecordsOfPlace = new(
        $"select r.id, r.valid_from, r.valid_to, r.data, r.state from records r where r.organisation = $1 {Noted.Replace("{0}", "organisation", StringComparison.Ordinal)}",
        Int,
        Str
    );

    /// <summary>Reads the open need-to-know cases about a person.</summary>
    public static readonly Statement ReadRestricted = new(
        $"""
        select id from {CaseRows.ForSystem} c where subject_person = $1 and {ByClass.NeedToKnow} and closed_at is null
        and not exists (select 1 from circle k where k.case_id = c.id and k.part = '{Knower.Keeps}')
        """,
        Int
    );

    public static readonly Statement ReadRecordNumber = new(
        "select 1 from records where kind = $1 and number = $3 and state is null and person <> $2 limit 1",
        Str,
        Int,
        Str
    );

    public static readonly Statement AddRecord = new(
        "insert into records (kind, person, organisation, unit_path, valid_from, valid_to, recorded_at, cause, state, replaces, data) values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)",
        Str,
        Int,
        Int,
        Str,
        Day,
        Day,
        Long,
        Str,
        Str,
        Long,
        Str
    );

    public static readonly Statement PutSeat = new(
        "insert into body_members (organisation, body, person, name, valid_from, valid_to) values ($1, $2, $3, $4, $5, $6) on conflict (organisation, body, person, valid_from) do update set name = $4, valid_to = $6",
        Int,
        Str,
        Int,
        Str,
        Day,
        Day
    );

    public static readonly Statement CloseSubject = new("delete from open_subjects where case_id = $1", Case);

    public static readonly Statement InsertIdempotency = new(
        "insert into idempotency (request, body, case_id, entry, answer, at) values ($1, $2, $3, $4, $5, $6)",
        Bytes,
        Bytes,
        Case,
        Int,
        Str,
        Long
    )
    {
        PutsRow = true,
    };

    public static readonly Statement LinkFile = new(
        "update files set case_id = $2, step = $3, class = $4 where id = $1 and case_id is null",
        Str,
        Case,
        Str,
        Int
    );

    public static readonly Statement AddMemberRow = new(
        "insert into member_rows (person, organisation, valid_from, valid_to, recorded_at, cause, state, voting_from, record) values ($1, $2, $3, $4, $5, $6, $7, $8, $9)",
        Int,
        Int,
        Day,
        Day,
        Long,
        Str,
        Str,
        Day,
        Str
    );

    public static readonly Statement PutPerson = new(
        """
        insert into persons (id, name, search, sorted, birth_date, state, cell, unit_path, join_date, probation_end, birth_known, join_known) values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)
        on conflict (id) do update set name = $2, search = $3, sorted = $4, birth_date = $5, state = $6, cell = $7, unit_path = $8, join_date = $9, probation_end = $10, birth_known = $11, join_known = $12
        """,
        Int,
        Str,
        Str,
        Str,
        Day,
        Str,
        Int,
        Str,
        Day,
        Day,
        Int,
        Int
    );

    public static readonly Statement DropDrafts = new("delete from drafts where case_id = $1 and item = $2", Case, Int);

    // the new id is higher than that of everybody imported in the meantime
    public static readonly Statement TakePersonId = new(
        """
        insert into settings (name, value) values ('last-person', (select cast(coalesce(max(id), 0) + 1 as varchar(20)) from persons))
        on conflict (name) do update set value = cast(case when cast(settings.value as bigint) >= (select coalesce(max(id), 0) from persons)
        then cast(settings.value as bigint) + 1 else (select max(id) + 1 from persons) end as varchar(20)) returning value
        """
    );
}
