using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Cases.History;

/// <summary>All SQL statements of the hot path. Both databases use the same text.</summary>
internal static class StepStatements
{
    public static readonly Statement ReadCase = new(
        $"select {StoredCases.StateSql("cases")}, version, unit_path, head, (select version from register_version where id = 1) from {CaseRows.ForSystem} where id = $1:case"
    );

    /// <summary>The columns of <see cref="ReadCase"/>, and then the id.</summary>
    public static readonly ManyStatement ReadCases = new(
        $"select {StoredCases.StateSql("cases")}, version, unit_path, head, (select version from register_version where id = 1), id from {CaseRows.ForSystem} where id in ($keys:case)"
    )
    {
        KeepsPlan = true,
    };

    public static readonly Statement ReadRegisterVersion = new("select version from register_version where id = 1");

    public static readonly Statement ReadIdempotency = new(
        "select body, case_id, entry, answer from idempotency where request = $1:bytes"
    );

    private static readonly Statement ReadOpenSubject = new(
        "select case_id from open_subjects where procedure = $1:text and subject_key = $2:bytes"
    );

    public static Call BuildReadOpenSubjectCall(string procedure, byte[] key) =>
        ReadOpenSubject.With(procedure, Concealed.SubjectKey(procedure, key));

    public static readonly Statement ReadHash = new(
        "select hash from case_events where case_id = $1:case and number = $2:int"
    );

    public static readonly Statement ReadHistory = new(
        "select record, valid_from, valid_to, recorded_at, cause from member_rows where person = $1:int order by id"
    );

    /// <summary>The number of persons in one statement that reads many persons.</summary>
    public const int PeopleAtOnce = 50;

    public static readonly ManyStatement ReadHistories = new(
        "select record, valid_from, valid_to, recorded_at, cause, person from member_rows where person in ($keys:int) order by id"
    )
    {
        KeepsPlan = true,
    };

    public static readonly ManyStatement ReadAccounts = new(
        "select distinct person from accounts where person in ($keys:int) and enabled"
    );

    // if several rows of a person cover the day, the one written last counts
    public static readonly Statement ReadRoll = new(
        """
        select record from member_rows r where organisation = $1:int and valid_from <= $2:day and (valid_to is null or valid_to >= $2)
        and not exists (select 1 from member_rows n where n.person = r.person and n.id > r.id and n.valid_from <= $2 and (n.valid_to is null or n.valid_to >= $2))
        order by person
        """
    );

    public static readonly Statement ReadPeopleAt = new(
        "select distinct person from member_rows where organisation = $1:int and (valid_to is null or valid_to >= $2:day)"
    );

    public static readonly Statement ReadAccount = new(
        "select 1 from accounts where person = $1:int and enabled limit 1"
    );

    public static readonly Statement ReadPapers = new(
        "select number, state from papers where issuer = $1:int and series = $2:text and book = $3:int and (serial = $4:int or number = $5:text)"
    );

    public static readonly Statement ReadSamePaper = new(
        "select number from papers where issuer = $1:int and series = $2:text and book = $3:int and code = $4:text and paper_date = $5:day and not lapsed"
    );

    public static readonly Statement ReadLastPaper = new(
        """
        select coalesce(max(last), 0) from (
          select max(serial) as last from papers where issuer = $1:int and series = $2:text and book = $3:int union all select last from paper_books where issuer = $1 and series = $2 and book = $3) as used
        """
    );

    /// <summary>The newest book up to a date that holds numbers.</summary>
    public static readonly Statement ReadPaperBook = new(
        """
        select max(book) from (
          select max(book) as book from papers where issuer = $1:int and series = $2:text and book <= $3:int union all select max(book) from paper_books where issuer = $1 and series = $2 and book <= $3) as begun
        """
    );

    public static readonly Statement ReadFile = new(
        "select 1 from files where id = $1:text and size >= 0 and (case_id is null or case_id = $2:case)"
    );

    public static readonly Statement ReadDraft = new(
        "select data from drafts where case_id = $1:case and item = $2:int order by at desc limit 1"
    );

    // if only the month or year of birth is known, birth_date holds its first day
    public static readonly Statement FindApplicant = new(
        """
        select id, name, cell from persons where search = $1:text and state in ('sympathiser', 'applicant')
        and (birth_date = $2:day or birth_date = $3:day and birth_known = 1 or birth_date = $4:day and birth_known = 2) order by birth_known, id
        """
    );

    public static readonly Statement InsertEvent = new(
        """
        insert into case_events (case_id, number, at, person, person_name, role, organisation, event_date, format, digest, hash, payload)
        values ($1:case, $2:int, $3:long, $4:int, $5:text, $6:text, $7:int, $8:day, $9:int, $10:bytes, $11:bytes, $12:bytes)
        """
    )
    {
        PutsRow = true,
    };

    public static readonly Statement InsertCase = new(
        """
        insert into cases (id, number, procedure, definition_version, organisation, unit_path, subject_kind, subject_person, subject_name, search, class, status, outcome,
        opened_at, closed_at, version, faults, head, state, state_digest, period, parent, parent_row)
        values ($1:case, $2:text, $3:text, $4:text, $5:int, $6:text, $7:text, $8:int, $9:text, $10:text, $11:int, $12:text, $13:text, $14:long, $15:long, $16:int, $17:int, $18:bytes, $19:bytes, $20:bytes, $21:text, $22:case, $23:long)
        """
    )
    {
        PutsRow = true,
    };

    // most steps change nothing that lists show: then no index is touched
    public static readonly Statement UpdateState = new(
        "update cases set version = $2:int, head = $3:bytes, state = $4:bytes, state_digest = $5:bytes where id = $1:case and version = $2 - 1"
    );

    public static readonly Statement UpdateCase = new(
        """
        update cases set version = $2:int, head = $3:bytes, state = $4:bytes, organisation = $5:int, unit_path = $6:text, subject_name = $7:text, search = $8:text, status = $9:text, outcome = $10:text, closed_at = $11:long, faults = $12:int,
        definition_version = $13:text, state_digest = $14:bytes, class = $15:int where id = $1:case and version = $2 - 1
        """
    );

    public static readonly Statement PutWorkItem = new(
        """
        insert into work_items (case_id, item, step, class, state, version, claimed_by, returned, opened_at, done_at, done_by, outcome, due, statutory, unit_path, sheet_group, part)
        values ($1:case, $2:int, $3:text, $4:int, $5:text, $6:int, $7:int, $8:flag, $9:long, $10:long, $11:int, $12:text, $13:day, $14:flag, $15:text, $16:text, $17:text)
        on conflict (case_id, item) do update set step = excluded.step, class = excluded.class, state = excluded.state, version = excluded.version, claimed_by = excluded.claimed_by,
        returned = excluded.returned, done_at = excluded.done_at, done_by = excluded.done_by, outcome = excluded.outcome, due = excluded.due, statutory = excluded.statutory, unit_path = excluded.unit_path,
        sheet_group = excluded.sheet_group, part = excluded.part
        """
    )
    {
        PutsRow = true,
    };

    public static readonly Statement PutAssignee = new(
        """
        insert into work_item_assignees (case_id, item, person, role, organisation, how, box, returned) values ($1:case, $2:int, $3:int, $4:text, $5:int, $6:text, $7:text, $8:flag)
        on conflict (case_id, item, person) do update set role = excluded.role, organisation = excluded.organisation, how = excluded.how, box = excluded.box, returned = excluded.returned
        """
    )
    {
        PutsRow = true,
    };

    public static readonly Statement PutDeadline = new(
        """
        insert into deadlines (case_id, deadline, "of", is_span, is_wait, work_item, statutory, start, due, passed, resting, next_at, unit_path, class, is_reminder, working_days, extended_by, excused_until)
        values ($1:case, $2:int, $3:text, $4:flag, $5:flag, $6:int, $7:flag, $8:day, $9:day, $10:flag, $11:flag, $12:long, $13:text, $14:int, $15:flag, $16:int, $17:int, $18:day)
        on conflict (case_id, deadline) do update set "of" = excluded."of", work_item = excluded.work_item, statutory = excluded.statutory, class = excluded.class, start = excluded.start, due = excluded.due, passed = excluded.passed,
        resting = excluded.resting, next_at = excluded.next_at, unit_path = excluded.unit_path, working_days = excluded.working_days, extended_by = excluded.extended_by, excused_until = excluded.excused_until, claimed_until = null
        """
    )
    {
        PutsRow = true,
    };

    public static readonly Statement EndDeadline = new(
        "delete from deadlines where case_id = $1:case and deadline = $2:int"
    );

    public static readonly Statement QueueForSearch = new("insert into search_queue (case_id) values ($1:case)")
    {
        PutsRow = true,
    };

    public static readonly Statement QueueForReports = new("insert into report_queue (case_id) values ($1:case)")
    {
        PutsRow = true,
    };

    // A person without an address gets no email, and the row records that. The others read it in the morning email. An email that was taken
    // back before it was sent may be queued again.
    public static readonly Statement QueueMail = new(
        """
        insert into outbox (key, kind, case_id, class, person, name, address, entry, queued_at, due_at, attempts, state)
        select $1:text, $2:text, $3:case, $4:int, $5:int, $6:text, p.email, $7:int, $8:long, $9:long, 0, case
            when p.email is null and ($2 in ('invitation', 'question')
                or not exists (select 1 from mail_choices where person = $5 and phone is not null)) then 'no-address'
            when $2 in ('invitation', 'question') then 'queued' else 'gathering' end
        from (select 1) one left join persons p on p.id = $5 where true
        on conflict (key) do update set state = excluded.state, address = excluded.address, due_at = excluded.due_at, reason = null
        where outbox.state = 'outdated'
        """
    );

    /// <summary>Cancels the unsent emails of entries that were undone. Reminders are checked one by one, and questions stay asked.</summary>
    public static readonly Statement OutdateMails = new(
        """
        update outbox set state = 'outdated', reason = 'taken-back' where case_id = $1:case and entry >= $2:int and entry < $3:int
        and kind not in ('reminder', 'question') and state in ('gathering', 'queued', 'bounced', 'given-up', 'no-address')
        """
    );

    public static readonly Statement OutdateReminders = new(
        "update outbox set state = 'outdated', reason = 'moved' where case_id = $1:case and key like $2:text and state = 'gathering'"
    );

    public static readonly Statement OutdateRemindersAndNotices = new(
        "update outbox set state = 'outdated', reason = 'switched-off' where case_id = $1:case and entry = $2:int and kind in ('reminder', 'notice')"
    );

    public static readonly Statement ReadNoticeReaders = new(
        "select distinct person from outbox where case_id = $1:case and entry >= $2:int and kind = 'notice' and state in ('gathered', 'accepted', 'not-configured')"
    );

    public static readonly Statement InsertPaper = new(
        "insert into papers (issuer, series, book, number, serial, case_id, code, step, paper_date, lapsed) values ($1:int, $2:text, $3:int, $4:text, $5:int, $6:case, $7:text, $8:text, $9:day, $10:flag)"
    );

    /// <summary>Gives the line of a lapsed paper to the paper that replaces it. The office's notes stay, and its summary is read again.</summary>
    public static readonly Statement ReplacePaper = new(
        """
        update papers set series = $5:text, book = $6:int, number = $7:text, serial = $8:int, paper_date = $9:day, lapsed = false, state = null, paper = null
        where case_id = $1:case and code = $2:text and number = $3:text and paper_date = $4:day
        """
    );

    /// <summary>Releases a held number when its paper is issued.</summary>
    public static readonly Statement EndHold = new(
        "delete from papers where issuer = $1:int and series = $2:text and book = $3:int and serial = $4:int and state = 'held'"
    );

    public static readonly Statement LapsePapers = new(
        "update papers set lapsed = true where case_id = $1:case and code = $2:text"
    );

    public static readonly Statement PutMeeting = new(
        "insert into meetings (organisation, body, day, case_id, entry, class, sheet) values ($1:int, $2:text, $3:day, $4:case, $5:int, $6:int, $7:text)"
    );

    public static readonly Statement DropMeeting = new(
        "delete from meetings where case_id = $1:case and entry = $2:int"
    );

    public static readonly Statement DropMeetings = new(
        "delete from meetings where case_id = $1:case and entry >= $2:int"
    );

    public static readonly Statement OpenSubject = new(
        "insert into open_subjects (procedure, subject_key, case_id) values ($1:text, $2:bytes, $3:case)"
    )
    {
        PutsRow = true,
    };

    // the user has said that this person is not one of those with the same name and birthday
    public static readonly Statement OpenNamesake = new(
        "insert into open_subjects (procedure, subject_key, another, case_id) select $1:text, $2:bytes, coalesce(max(another) + 1, 0), $3:case from open_subjects where procedure = $1 and subject_key = $2"
    );

    // does nothing if this case already has the row; a row of another case does not count
    public static readonly Statement EnsureOpenSubject = new(
        "insert into open_subjects (procedure, subject_key, case_id) select $1:text, $2:bytes, $3:case where not exists (select 1 from open_subjects where procedure = $1 and subject_key = $2 and case_id = $3)"
    );

    public static readonly Statement ReadOpening = new(
        $"select o.case_id, c.number from openings o left join {CaseRows.ForSystem} c on c.id = o.case_id where o.procedure = $1:text and o.subject_key = $2:bytes"
    );

    public static readonly Statement InsertOpening = new(
        "insert into openings (procedure, subject_key, case_id, period) values ($1:text, $2:bytes, $3:case, $4:text)"
    )
    {
        PutsRow = true,
    };

    public static readonly Statement DropOpening = new("delete from openings where case_id = $1:case");

    public static readonly Statement SetSubjectPerson = new(
        "update cases set subject_person = $2:int where id = $1:case"
    );

    private const string Earlier =
        $"{CaseRows.NotMistaken} and id <> $3:case and ($4:text = '' or period < $4) order by opened_at desc, number desc limit 24";

    // $5 is the person's alias; appending '' stops both databases from using the index on procedure
    public static readonly Statement ReadEarlierOfPerson = new(
        $"select id, period, outcome from {CaseRows.ForSystem} where subject_person in ($1:int, $5:int) and procedure || '' = $2:text and {Earlier}"
    );

    public static readonly Statement ReadEarlierOfPlace = new(
        $"select id, period, outcome from {CaseRows.ForSystem} where unit_path = $1:text and subject_kind = 'organisation' and procedure = $2:text and {Earlier}"
    )
    {
        KeepsPlan = true,
    };

    /// <summary>Reads the other cases that wait for a person at a step, oldest first.</summary>
    public static readonly Statement ReadWaiting = new(
        $"""
        select c.id, c.number, c.subject_name, c.organisation from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item join {CaseRows.ForViewer} c on c.id = a.case_id
        where a.person = $1:int and a.box in ('mine', 'queue') and w.state = 'open' and w.step = $3:text and w.{ByClass.Unrestricted} and c.procedure = $2:text and c.status = 'running' and c.id <> $4:case
        order by c.opened_at, c.number limit 200
        """
    );

    // replaced records are skipped here, but stay in the table for queries about what was known earlier
    private const string ValidRecordsOfKind = """
        and r.kind = $2 and (r.state is null or r.state = 'under-review') and not exists (select 1 from records n where n.{0} = $1 and n.kind = $2 and n.replaces = r.id) order by r.valid_from, r.id
        """;

    public static readonly ManyStatement ReadRecordsOfPeople = new(
        """
        select r.id, r.valid_from, r.valid_to, r.data, r.state, r.person from records r
        where r.person in ($keys:int) and r.kind = $1:text and (r.state is null or r.state = 'under-review')
        and not exists (select 1 from records n where n.person = r.person and n.kind = $1 and n.replaces = r.id)
        order by r.person, r.valid_from, r.id
        """
    )
    {
        KeepsPlan = true,
    };

    public static readonly Statement ReadRecordsOfPerson = new(
        $"select r.id, r.valid_from, r.valid_to, r.data, r.state from records r where r.person = $1 {ValidRecordsOfKind.Replace("{0}", "person", StringComparison.Ordinal)}",
        Int,
        Str
    );

    public static readonly Statement ReadRecordsOfPlace = new(
        $"select r.id, r.valid_from, r.valid_to, r.data, r.state from records r where r.organisation = $1 {ValidRecordsOfKind.Replace("{0}", "organisation", StringComparison.Ordinal)}",
        Int,
        Str
    );

    /// <summary>Reads the open restricted cases about a person, by the alias.</summary>
    public static readonly Statement ReadRestricted = new(
        $"""
        select id from {CaseRows.ForSystem} c where subject_person = $1:int and {ByClass.NeedToKnow} and closed_at is null
        and not exists (select 1 from circle k where k.case_id = c.id and k.part = '{AccessGrant.Keeps}')
        """
    );

    // a number that was ever given to somebody else is taken, but an old duplicate blocks no change of its holder's record
    public static readonly Statement ReadRecordNumber = new(
        """
        select 1 from records where kind = $1:text and number = $3:text and state is null and person <> $2:int
        and not exists (select 1 from held_numbers h where h.kind = $1 and h.number = $3 and h.person = $2) limit 1
        """
    );

    public static readonly Statement AddRecord = new(
        "insert into records (kind, person, organisation, unit_path, valid_from, valid_to, recorded_at, cause, state, replaces, data) values ($1:text, $2:int, $3:int, $4:text, $5:day, $6:day, $7:long, $8:text, $9:text, $10:long, $11:text)"
    );

    public static readonly Statement PutSeat = new(
        "insert into body_members (organisation, body, person, name, valid_from, valid_to) values ($1:int, $2:text, $3:int, $4:text, $5:day, $6:day) on conflict (organisation, body, person, valid_from) do update set name = $4, valid_to = $6"
    );

    public static readonly Statement CloseSubject = new("delete from open_subjects where case_id = $1:case");

    public static readonly Statement InsertIdempotency = new(
        "insert into idempotency (request, body, case_id, entry, answer, at) values ($1:bytes, $2:bytes, $3:case, $4:int, $5:text, $6:long)"
    )
    {
        PutsRow = true,
    };

    public static readonly Statement LinkFile = new(
        "update files set case_id = $2:case, step = $3:text, class = $4:int where id = $1:text and case_id is null"
    );

    public static readonly Statement AddMemberRow = new(
        "insert into member_rows (person, organisation, valid_from, valid_to, recorded_at, cause, state, voting_from, record, host) values ($1:int, $2:int, $3:day, $4:day, $5:long, $6:text, $7:text, $8:day, $9:text, $10:int)"
    );

    public static readonly Statement PutPerson = new(
        """
        insert into persons (id, name, search, sorted, birth_date, state, cell, unit_path, join_date, probation_end, birth_known, join_known) values ($1:int, $2:text, $3:text, $4:text, $5:day, $6:text, $7:int, $8:text, $9:day, $10:day, $11:int, $12:int)
        on conflict (id) do update set name = $2, search = $3, sorted = $4, birth_date = $5, state = $6, cell = $7, unit_path = $8, join_date = $9, probation_end = $10, birth_known = $11, join_known = $12
        """
    );

    public static readonly Statement DropDrafts = new("delete from drafts where case_id = $1:case and item = $2:int");

    // the new id is higher than that of everybody imported in the meantime
    public static readonly Statement TakePersonId = new(
        """
        insert into settings (name, value) values ('last-person', (select cast(coalesce(max(id), 0) + 1 as varchar(20)) from persons))
        on conflict (name) do update set value = cast(case when cast(settings.value as bigint) >= (select coalesce(max(id), 0) from persons)
        then cast(settings.value as bigint) + 1 else (select max(id) + 1 from persons) end as varchar(20)) returning value
        """
    );
}
