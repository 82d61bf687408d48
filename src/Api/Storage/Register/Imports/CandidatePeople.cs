using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>The data in a line of a list that identifies a person.</summary>
public sealed record SoughtPerson(string Name, string? MemberNumber, PersonKeys Keys);

/// <summary>
/// Reads the keys of the people who may match the lines of a list. A short list reads few people, however large the
/// register is.
/// </summary>
/// <param name="on">the day of the list</param>
public sealed class CandidatePeople(Func<Query[], Task> read, DateOnly on)
{
    private static readonly Statement ReadRange = new(
        "select (select coalesce(max(id), 0) from member_rows), (select min(valid_from) from member_rows)"
    );

    // the inner statement reads only an index
    private static readonly Statement ChangedAfterDay = new(
        """
        select r.person from member_rows r where r.id in (select id from member_rows where valid_from > $1:day)
        and exists (select 1 from member_rows e where e.person = r.person and e.valid_from <= $1)
        """
    );
    private static readonly Statement WrittenAfterRow = new("select person from member_rows where id > $1:long");
    private static readonly Statement MembersWithin = new(
        $"""
        select id from persons where unit_path >= $1:text and unit_path < $2:text
        and state || '' in ('{MemberStates.Official}', '{MemberStates.Probationary}') limit $3:int
        """
    );
    private static readonly ManyStatement ByName = new("select id from persons where search in ($keys:text)");
    private static readonly ManyStatement ByPersonalKey = new(
        "select person from records where personal_key in ($keys:long) and person is not null"
    );
    private static readonly ManyStatement ByCardKey = new(
        "select person from records where card_key in ($keys:long) and person is not null"
    );
    private static readonly ManyStatement ReadCards = new(
        """
        select person, personal_key, card_key from records r where person in ($keys:int) and kind = 'card' and state is null
        and not exists (select 1 from records n where n.replaces = r.id) order by id
        """
    );
    private static readonly ManyStatement ReadHistories = new(
        "select person, record, valid_from, valid_to from member_rows where person in ($keys:int) order by id"
    );

    private readonly HashSet<PersonId> added = [];
    private readonly HashSet<string> soughtNames = [];

    public KnownPeople Known { get; } = new();

    /// <summary>Adds the people who have changed since the day of the list, because the indexes know only their present keys.</summary>
    /// <returns>the last row of all histories, and the register's first day</returns>
    public async Task<(long Seen, DateOnly? First)> BeginAsync()
    {
        (long, DateOnly?) range = default;
        var changed = new List<PersonId>();
        await read([
            new(ReadRange.With(), row => range = (row.Long(0), row.DayOrNull(1))),
            new(ChangedAfterDay.With(on), row => changed.Add(row.Person(0))),
        ]);
        await AddAsync(changed);
        return range;
    }

    /// <summary>Adds everybody who shares a name or a number with one of these lines.</summary>
    public async Task AddMatchingAsync(IReadOnlyCollection<SoughtPerson> lines)
    {
        var memberNumbers = lines
            .Select(line => SameWords.Normalize(line.MemberNumber))
            .Where(number => number.Length > 0);
        var holders = await HeldNumbers.HoldersAsync(read, HeldNumbers.MemberKind, memberNumbers);
        var found = holders.SelectMany(people => people).ToList();
        Query[] queries =
        [
            .. ByName.BuildQueries(lines.Select(line => TextFolding.Fold(line.Name)).Where(soughtNames.Add), Add),
            .. ByPersonalKey.BuildQueries(lines.Select(line => line.Keys.Personal).Where(key => key != 0), Add),
            .. ByCardKey.BuildQueries(lines.Select(line => line.Keys.Card).Where(key => key != 0), Add),
        ];
        if (queries.Length > 0)
            await read(queries);
        await AddAsync(found);

        void Add(Row row) => found.Add(row.Person(0));
    }

    /// <summary>Adds the other members within a path. Returns false, and adds nobody, if most members there match no line.</summary>
    public async Task<bool> TryAddMembersAsync(string path)
    {
        var maxMembers = 2 * added.Count;
        var members = new List<PersonId>();
        await read([
            new(MembersWithin.With(path, UnitPaths.EndOf(path), maxMembers + 1), row => members.Add(row.Person(0))),
        ]);
        if (members.Count > maxMembers)
            return false;
        await AddAsync(members);
        return true;
    }

    /// <summary>Adds the people who have a history row after this one.</summary>
    public async Task AddWrittenAfterAsync(long lastRowId)
    {
        var people = new List<PersonId>();
        await read([new(WrittenAfterRow.With(lastRowId), row => people.Add(row.Person(0)))]);
        await AddAsync(people);
    }

    private async Task AddAsync(IEnumerable<PersonId> people)
    {
        foreach (var block in people.Where(added.Add).Order().Chunk(ManyStatement.MaxKeys))
        {
            var cards = new Dictionary<PersonId, (long Personal, long Card)>();
            var records = new Dictionary<PersonId, (string Json, bool CoversDay)>();
            await read([
                .. ReadCards.BuildQueries(block, row =>
                    cards[row.Person(0)] = (row.LongOrNull(1) ?? 0, row.LongOrNull(2) ?? 0)
                ),
                .. ReadHistories.BuildQueries(block, row => KeepRowForDay(records, row)),
            ]);
            foreach (var person in block.Where(records.ContainsKey))
            {
                var record = MemberJson.Read(records[person].Json);
                var (personal, card) = cards.GetValueOrDefault(person);
                var keys = PersonNumbers.Keys(record.Name, record.Born, record.MemberNumber, personal, card);
                Known.Add(person, keys, record.Cell, record.IsMember);
            }
        }
    }

    /// <summary>The last row that covers the day counts. If none covers it, the last row of all does.</summary>
    private void KeepRowForDay(Dictionary<PersonId, (string Json, bool CoversDay)> records, Row row)
    {
        var coversDay = row.Day(2) <= on && !(row.DayOrNull(3) < on);
        if (coversDay || !records.GetValueOrDefault(row.Person(0)).CoversDay)
            records[row.Person(0)] = (row.DecryptedText(1), coversDay);
    }
}
