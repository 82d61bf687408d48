using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.WorkItems;

/// <summary>A suggestion, as it is shown to the person who decides on it.</summary>
public sealed record StoredSuggestion(
    long Id,
    string Procedure,
    PersonId? Person,
    OrganisationId Place,
    OrganisationId Organisation,
    string Role,
    Text Words,
    Occasion Occasion,
    JsonElement Data,
    DateOnly Since
);

/// <summary>A suggestion that the morning's job has found.</summary>
public sealed record FoundSuggestion(byte[] Key, PersonId? Person, OrganisationId Place, Suggestion Suggestion);

/// <summary>An organisation for which a procedure has waiting suggestions.</summary>
public sealed record SuggestionPlace(string Procedure, OrganisationId Organisation);

/// <summary>Somebody who asks for the suggestions of their posts.</summary>
/// <param name="Hidden">the procedures whose suggestions they may not see</param>
public sealed record SuggestionReader(
    PersonId Person,
    (OrganisationId Organisation, string Role)[] Posts,
    string[] Hidden
)
{
    internal string HiddenAsText => $" {string.Join(' ', Hidden)} ";
}

/// <summary>The table of suggestions. A case for the same occasion settles a suggestion, whoever opened it.</summary>
[Singleton]
public sealed class SuggestionStore(IDatabase database, SettingStore settings)
{
    private static readonly Statement ReadRecords = new(
        """
        select r.id, r.valid_from, r.valid_to, r.data, r.state, r.person from records r where r.kind = $1:text and r.person >= $2:int and r.person <= $3:int and (r.state is null or r.state = 'under-review')
        and not exists (select 1 from records n where n.person = r.person and n.kind = r.kind and n.replaces = r.id) order by r.person, r.valid_from, r.id
        """
    );
    private static readonly Statement ReadLast = new(
        "select (select coalesce(max(id), 0) from records), (select coalesce(max(id), 0) from member_rows)"
    );

    // every meeting records who was absent
    private static readonly Statement ReadLastExceptAbsences = new(
        $"select (select coalesce(max(id), 0) from records where kind <> '{RecordKinds.Absence}'), (select coalesce(max(id), 0) from member_rows)"
    );
    private const string Columns =
        "s.id, s.procedure, s.person, s.place, s.organisation, s.role, s.vi, s.en, s.occasion, s.data, s.since";

    // A retired procedure suggests nothing. With "is true", PostgreSQL reads the procedures once, and not for each row.
    private const string IsWaiting = """
        s.dismissed_at is null
        and not exists (select 1 from openings o where o.procedure = s.procedure and o.subject_key = s.subject_key)
        and (s.procedure in (select procedure from definitions where published)) is true
        """;

    // in SQL, this comes after a text that lists the hidden procedures, each between spaces
    private const string IsShown = "not like '% ' || s.procedure || ' %'";

    private static readonly ManyStatement ReadChanged = new(
        """
        select p.id from persons p where p.id in ($keys:int) and (
            exists (select 1 from records r where r.person = p.id and r.recorded_at >= $1:long)
            or exists (select 1 from member_rows m where m.person = p.id and m.recorded_at >= $1))
        """
    );

    // a dismissed suggestion is not made again
    private static readonly Statement Put = new(
        """
        insert into suggestions (procedure, subject_key, person, place, organisation, role, vi, en, occasion, data, since, seen) values ($1:text, $2:bytes, $3:int, $4:int, $5:int, $6:text, $7:text, $8:text, $9:text, $10:text, $11:day, $12:day)
        on conflict (procedure, subject_key) do update set place = excluded.place, organisation = excluded.organisation, role = excluded.role, vi = excluded.vi, en = excluded.en, occasion = excluded.occasion, data = excluded.data, seen = excluded.seen
        """
    )
    {
        PutsRow = true,
    };
    private static readonly Statement Renew = new(
        "update suggestions set seen = $3:day where procedure = $1:text and seen = $2:day"
    );
    private static readonly Statement Drop = new(
        "delete from suggestions where procedure = $1:text and seen < $2:day and dismissed_at is null"
    );
    private static readonly Statement Read = new(
        $"select {Columns} from suggestions s where s.organisation = $1:int and s.role = $2:text and s.id > $3:long and coalesce(s.person, 0) <> $5:int and $6:text {IsShown} and {IsWaiting} order by s.id limit $4:int"
    );
    private static readonly Statement Count = new(
        $"select count(*) from suggestions s where s.organisation = $1:int and s.role = $2:text and coalesce(s.person, 0) <> $3:int and $4:text {IsShown} and {IsWaiting}"
    );
    private static readonly Statement One = new(
        $"select {Columns} from suggestions s where s.id = $1:long and {IsWaiting}"
    );
    private static readonly Statement About = new(
        $"select {Columns}, s.subject_key from suggestions s where s.procedure = $1:text and s.person = $2:int and {IsWaiting}"
    );
    private static readonly Statement OfProcedure = new(
        $"select {Columns} from suggestions s where s.procedure = $1:text and {IsWaiting}"
    );
    private static readonly Statement DropOne = new(
        "delete from suggestions where id = $1:long and dismissed_at is null"
    );
    private static readonly Statement ReadPlaces = new(
        "select distinct procedure, place from suggestions where dismissed_at is null"
    );
    private static readonly ManyStatement DropAt = new(
        "delete from suggestions where procedure = $1:text and place in ($keys:int) and dismissed_at is null"
    );
    private static readonly Statement Dismiss = new(
        "update suggestions set dismissed_at = $2:long, dismissed_by = $3:int, why = $4:text where id = $1:long and dismissed_at is null"
    );

    public Task PutAsync(
        string procedure,
        IEnumerable<FoundSuggestion> found,
        DateOnly today,
        CancellationToken cancel
    ) =>
        database.WriteAsync(
            [
                .. found.Select(suggestion =>
                    Put.With(
                        procedure,
                        suggestion.Key,
                        suggestion.Person,
                        suggestion.Place,
                        suggestion.Suggestion.At,
                        suggestion.Suggestion.Role,
                        suggestion.Suggestion.Words.Vi,
                        suggestion.Suggestion.Words.English,
                        JsonSerializer.Serialize(suggestion.Suggestion.Occasion, CaseJson.Options),
                        suggestion.Suggestion.Data.GetRawText(),
                        today,
                        today
                    )
                ),
            ],
            cancel
        );

    /// <summary>Marks the suggestions found on an earlier morning as still valid today.</summary>
    public Task RenewAsync(string procedure, DateOnly found, DateOnly today, CancellationToken cancel) =>
        database.WriteAsync([Renew.With(procedure, found, today)], cancel);

    /// <summary>Deletes the suggestions that were not found this morning.</summary>
    public Task DropOldAsync(string procedure, DateOnly today, CancellationToken cancel) =>
        database.WriteAsync([Drop.With(procedure, today)], cancel);

    /// <summary>What a procedure suggests about somebody, each with its key.</summary>
    public Task<List<(StoredSuggestion Suggestion, byte[] Key)>> AboutAsync(string procedure, PersonId person) =>
        database.ListAsync(About.With(procedure, person), row => (FromRow(row), row.Bytes(11)));

    public Task<List<StoredSuggestion>> ListWaitingAsync(string procedure) =>
        database.ListAsync(OfProcedure.With(procedure), FromRow);

    /// <summary>Returns those of the people about whom the register has recorded something since an instant.</summary>
    public async Task<List<PersonId>> ChangedAsync(PersonId[] people, Instant since)
    {
        var changed = new List<PersonId>();
        await database.ReadAllAsync(ReadChanged.BuildQueries(people, row => changed.Add(row.Person(0)), since));
        return changed;
    }

    public Task DropAsync(IEnumerable<StoredSuggestion> obsolete) =>
        database.WriteAsync([.. obsolete.Select(suggestion => DropOne.With(suggestion.Id))]);

    public static Query BuildPlacesQuery(Action<SuggestionPlace> found) =>
        new(ReadPlaces.With(), row => found(new(row.Text(0), row.Organisation(1))));

    /// <summary>The place column has no index, so each call deletes for many places.</summary>
    public static IEnumerable<Call> BuildDeleteCalls(IEnumerable<SuggestionPlace> places) =>
        places
            .GroupBy(place => place.Procedure, place => place.Organisation)
            .SelectMany(ofProcedure => DropAt.Calls(ofProcedure, ofProcedure.Key));

    /// <summary>
    /// Returns the suggestions that wait for a holder of these posts, the oldest first. Nobody decides on a suggestion about themselves.
    /// </summary>
    public async Task<ImmutableArray<StoredSuggestion>> ListAsync(
        SuggestionReader reader,
        long after,
        int count,
        CancellationToken cancel
    )
    {
        var found = new List<StoredSuggestion>();
        await database.ReadAsync(
            cancel,
            [
                .. reader.Posts.Select(post => new Query(
                    Read.With(post.Organisation, post.Role, after, count, reader.Person, reader.HiddenAsText),
                    row => found.Add(FromRow(row))
                )),
            ]
        );
        return [.. found.OrderBy(suggestion => suggestion.Id).Take(count)];
    }

    public async Task<int> CountAsync(SuggestionReader reader, CancellationToken cancel)
    {
        var count = 0;
        await database.ReadAsync(
            cancel,
            [
                .. reader.Posts.Select(post => new Query(
                    Count.With(post.Organisation, post.Role, reader.Person, reader.HiddenAsText),
                    row => count += (int)row.Long(0)
                )),
            ]
        );
        return count;
    }

    public async Task<StoredSuggestion?> FindAsync(long id, CancellationToken cancel) =>
        await database.OneAsync<StoredSuggestion?>(One.With(id), FromRow, cancel);

    /// <returns>false when somebody else has answered it meanwhile</returns>
    public async Task<bool> DismissAsync(long id, Instant now, PersonId by, string why, CancellationToken cancel) =>
        await database.TryWriteAsync(Dismiss.With(id, now, by, why), cancel);

    private static StoredSuggestion FromRow(Row row) =>
        new(
            row.Long(0),
            row.Text(1),
            row.PersonOrNull(2),
            row.Organisation(3),
            row.Organisation(4),
            row.Text(5),
            new(row.Text(6), row.TextOrNull(7)),
            JsonSerializer.Deserialize<Occasion>(row.Text(8), CaseJson.Options)!,
            JsonElement.Parse(row.Text(9)),
            row.Day(10)
        );

    /// <summary>Returns the ids of the last record and the last history row. While both are unchanged, nothing new can be suggested.</summary>
    public Task<(long Record, long MemberRow)> LastRowIdsAsync(bool withAbsences, CancellationToken cancel) =>
        database.SingleAsync(
            (withAbsences ? ReadLast : ReadLastExceptAbsences).With(),
            row => (row.Long(0), row.Long(1)),
            cancel
        );

    /// <summary>Returns these people's valid records of one kind. A person without any gets an empty list.</summary>
    public async Task<Dictionary<PersonId, List<RegisterRecord>>> RecordsAsync(
        string kind,
        IReadOnlyCollection<PersonId> people,
        CancellationToken cancel
    )
    {
        var records = people.ToDictionary(person => person, _ => new List<RegisterRecord>());
        // aliases are scattered, so a range of ids cannot find them
        var queries =
            kind == RecordKinds.Sanction && database.Cipher.IsOn
                ? StepStatements.ReadRecordsOfPeople.BuildQueries(people.Select(database.Cipher.AliasOf), Add, kind)
                :
                [
                    new Query(
                        ReadRecords.With(kind, people.Min(person => person.Value), people.Max(person => person.Value)),
                        Add
                    ),
                ];
        await database.ReadAsync(cancel, [.. queries]);
        return records;

        void Add(Row row) =>
            records
                .GetValueOrDefault(row.RevealedPerson(5))
                ?.Add(new(row.Long(0), kind, row.Day(1), row.DayOrNull(2), row.DecryptedJson(3), row.TextOrNull(4)));
    }

    /// <summary>The key that the case gets when somebody opens it.</summary>
    public byte[] KeyOf(Subject subject, Occasion occasion) =>
        SubjectKeys.Create(subject, occasion, settings.SubjectKey);
}
