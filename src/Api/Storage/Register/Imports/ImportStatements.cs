using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>The SQL for confirming and undoing imports. Whole lists are copied inside the database and never pass through memory.</summary>
internal static class ImportStatements
{
    private const string IsNewPerson = "import = $1:int and state = 'new' and seen is null";
    private const string LinesAfter = """
        select number, person, record, email, told, card, seen from import_rows
        where import = $1:int and state in ('new', 'changed') and not kept and number > $2:int
        """;

    public static readonly Statement LastMemberRow = new("select coalesce(max(id), 0) from member_rows");

    // the people who were changed after the preview
    public static readonly Statement ChangedSincePreview = new(
        """
        select number, name from import_rows r where import = $1:int and state in ('new', 'changed') and seen is not null
        and exists (select 1 from member_rows m where m.person = r.person and m.id > r.seen)
        """
    );
    public static readonly Statement NewPeople = new(
        $"select number, name, birth_date, birth_known, personal_key, card_key, organisation from import_rows where {IsNewPerson}"
    );
    public static readonly Statement Cells = new(
        "select distinct organisation from import_rows where import = $1:int and state in ('new', 'changed')"
    );

    // the cells that the import's people are in or have been in
    public static readonly Statement CellsOfPeople = new(
        """
        select organisation from import_rows where import = $1:int and state in ('new', 'changed')
        union select m.organisation from import_rows r join member_rows m on m.person = r.person
        where r.import = $1 and r.state in ('new', 'changed') and r.seen is not null
        """
    );

    // only cells that already have full members: a cell's first members change the base of no earlier vote
    public static readonly Statement ReadJoiningPeople = new(
        $"""
        select organisation, valid_from, record from import_rows where {IsNewPerson}
        and exists (select 1 from persons p where p.cell = import_rows.organisation and p.state = 'official') order by number
        """
    );
    public static readonly Statement ReadLeavingPeople = new(
        $"select organisation, valid_from, record from import_rows where {IsNewPerson} and not kept order by number"
    );

    public static readonly Statement MarkCellConflict = new(
        "update import_rows set state = 'conflict', told = $3:text where import = $1:int and organisation = $2:int and state in ('new', 'changed')"
    );
    public static readonly Statement MarkConflict = new(
        "update import_rows set state = 'conflict', told = $3:text where import = $1:int and number = $2:int"
    );

    public static readonly Statement AddPeople = new(
        $"""
        insert into persons (id, name, search, sorted, birth_date, birth_known, email, state, cell, unit_path, join_date, join_known, probation_end)
        select person, name, search, coalesce(sorted, search), birth_date, birth_known, email, member_state, organisation, unit_path, join_date, join_known, probation_end from import_rows where {IsNewPerson} order by number
        """
    );
    public static readonly Statement AddHistories = new(
        $"""
        insert into member_rows (person, organisation, valid_from, recorded_at, cause, state, voting_from, record)
        select person, organisation, valid_from, $2:long, $3:text, member_state, voting_from, record from import_rows where {IsNewPerson} order by number
        """
    );
    public static readonly Statement AddCards = new(
        """
        insert into records (kind, person, unit_path, valid_from, recorded_at, cause, data, personal_key, card_key)
        select 'card', person, unit_path, valid_from, $2:long, $3:text, card, personal_key, card_key from import_rows where import = $1:int and state in ('new', 'changed') and card is not null order by number
        """
    );

    // the lines that confirming writes, or that an undo reverses (all but the kept ones)
    public static readonly Statement Lines = new($"{LinesAfter} order by number limit $3:int");
    public static readonly Statement Changes = new($"{LinesAfter} and seen is not null order by number limit $3:int");
    public static readonly Statement ReadCardHolders = new(
        "select person from import_rows where import = $1:int and state in ('new', 'changed') and card is not null"
    );
    public static readonly Statement PutEmail = new("update persons set email = $2:text where id = $1:int");
    public static readonly Statement SetPostEnd = new("update positions set valid_to = $2:day where id = $1:int");

    public static readonly Statement Confirm = new(
        "update imports set state = 'confirmed', file = null, confirmed_act = $2:int, counts = $3:text, outcome = $4:text where number = $1:int and state = 'read'"
    );
    public static readonly Statement Undo = new(
        "update imports set state = 'undone', undone_act = $2:int, outcome = $3:text where number = $1:int and state = 'confirmed'"
    );

    // Keeps people who have had a case, a post, an account or a correction since the import. The import's own changes do not count, nor
    // does anything that would reveal a restricted case.
    public static readonly Statement KeepPeople = new(
        $"""
        update import_rows set kept = true where import = $1:int and state in ('new', 'changed') and (
        exists (select 1 from {CaseRows.ForAnybody} c where c.subject_person = import_rows.person and c.opened_at >= $2:long)
        or exists (select 1 from administration_acts a where a.person = import_rows.person and a.number > $3:int and a.act not in ({SignInActs.SqlList}))
        or exists (select 1 from member_rows m where m.person = import_rows.person and m.cause <> $4:text and m.recorded_at >= $2))
        """
    );
    public static readonly Statement ReadKeptNames = new(
        "select name from import_rows where import = $1:int and kept order by number"
    );
    public static readonly Statement EndHistories = new(
        $"""
        insert into member_rows (person, organisation, valid_from, valid_to, recorded_at, cause, state, record)
        select person, organisation, valid_from, valid_to, $2:long, $3:text, 'out', replace(replace(record, '"state":"official"', '"state":"out"'), '"state":"probationary"', '"state":"out"')
        from member_rows where cause = $4:text and person in (select person from import_rows where {IsNewPerson} and not kept)
        """
    );
    public static readonly Statement ReadPeopleToRemove = new(
        $"select person from import_rows where {IsNewPerson} and not kept order by number"
    );
    public static readonly Statement MarkPeopleOut = new(
        $"update persons set state = 'out' where id in (select person from import_rows where {IsNewPerson} and not kept)"
    );
    public static readonly Statement Keep = new(
        "update import_rows set kept = true where import = $1:int and number = $2:int"
    );

    // frees the member numbers of the people who are taken off the lists
    public static readonly Statement ReleaseNumbers = new(
        $"update held_numbers set sharer = person where kind = '{HeldNumbers.MemberKind}' and person in (select person from import_rows where {IsNewPerson} and not kept)"
    );
    public static readonly Statement AnnulCards = new(
        "update records set state = 'annulled' where cause = $2:text and person in (select person from import_rows where import = $1:int and state in ('new', 'changed') and seen is not null and not kept)"
    );
    public static readonly Statement ReadAuditEntryTime = new(
        "select at from administration_acts where number = $1:int"
    );
}
