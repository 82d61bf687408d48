using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>The register's data about the person whom a line refers to.</summary>
/// <param name="Seen">the last row of the person's history</param>
/// <param name="OpenCase">a description of an open case about the person</param>
public sealed record FoundInRegister(
    KnownMember Known,
    ImmutableArray<MemberRow> History,
    long Seen,
    long PersonalKey,
    long CardKey,
    string? OpenCase
);

/// <summary>Reads the details of the people whom the lines of a list have matched, in blocks.</summary>
public sealed class RegisterPeople(IDatabase database, Func<string, string> procedureName)
{
    private const int BlockSize = StepStatements.PeopleAtOnce;

    private static readonly string IdParameters = string.Join(
        ", ",
        Enumerable.Range(1, BlockSize).Select(number => $"${number}")
    );
    private static readonly Column[] Ints = [.. Enumerable.Repeat(Int, BlockSize)];

    private static readonly Statement Histories = new(
        $"select record, valid_from, valid_to, recorded_at, cause, person, id from member_rows where person in ({IdParameters}) order by id",
        Ints
    );
    private static readonly Statement CardsOf = new(
        $"""
        select person, data, personal_key, card_key from records
        where kind = 'card' and state is null
        and id not in (select replaces from records where replaces is not null)
        and person in ({IdParameters}) order by id
        """,
        Ints
    );
    private static readonly Statement Emails = new(
        $"select id, email from persons where email is not null and id in ({IdParameters})",
        Ints
    );

    // the person who imports must not learn of restricted cases
    private static readonly Statement OpenCases = new(
        $"select subject_person, procedure, number from {CaseRows.ForAnybody} c where subject_person in ({IdParameters}) and status in ('running', 'suspended') order by number",
        Ints
    );

    /// <summary>Reads the register's data about the people that a block of lines refers to.</summary>
    public async Task<Dictionary<PersonId, FoundInRegister>> FindAsync(
        IEnumerable<PersonId> persons,
        DateOnly on,
        Func<Query[], Task> read
    )
    {
        var found = new Dictionary<PersonId, FoundInRegister>();
        foreach (var block in persons.Distinct().Chunk(BlockSize))
        {
            object?[] ids =
            [
                .. Enumerable.Range(0, BlockSize).Select(at => (object?)block[Math.Min(at, block.Length - 1)]),
            ];
            var histories = new Dictionary<PersonId, List<(MemberRow Row, long Id)>>();
            var cards = new Dictionary<PersonId, (string? Number, long Personal, long Card)>();
            var emails = new Dictionary<PersonId, string>();
            var cases = new Dictionary<PersonId, string>();
            void AddHistoryRow(Row row)
            {
                if (!histories.TryGetValue(row.Person(5), out var rows))
                    histories.Add(row.Person(5), rows = []);
                rows.Add((MemberJson.Read(row), row.Long(6)));
            }
            void AddCard(Row row) =>
                cards[row.Person(0)] = (CardNumberOf(row.Text(1)), row.LongOrNull(2) ?? 0, row.LongOrNull(3) ?? 0);
            await read([
                new(Histories.With(ids), AddHistoryRow),
                new(CardsOf.With(ids), AddCard),
                new(Emails.With(ids), row => emails[row.Person(0)] = row.Text(1)),
                new(OpenCases.With(ids), row => cases[row.Person(0)] = $"{procedureName(row.Text(1))} {row.Text(2)}"),
            ]);
            foreach (var (person, rows) in histories)
            {
                ImmutableArray<MemberRow> history = [.. rows.Select(row => row.Row)];
                var record = MemberHistory.AsOf(history, on, new Instant(long.MaxValue))
                    ?? history.MinBy(row => row.ValidFrom)!.Record;
                var card = cards.GetValueOrDefault(person);
                found[person] = new(
                    new KnownMember(record, card.Number, emails.GetValueOrDefault(person), card.Personal != 0),
                    history,
                    rows[^1].Id,
                    card.Personal,
                    card.Card,
                    cases.GetValueOrDefault(person)
                );
            }
        }
        return found;
    }

    /// <summary>Returns who has each of these card numbers.</summary>
    public Task<ILookup<string, PersonId>> CardHoldersAsync(IEnumerable<string> numbers, CancellationToken cancel) =>
        HeldNumbers.HoldersAsync(database.Reader(cancel), RecordKinds.Card, numbers);

    /// <summary>Reads the card's number from the JSON of its record.</summary>
    public static string? CardNumberOf(string data) =>
        JsonElement.Parse(data) is var card && card.TryGetProperty("number", out var number)
            ? number.GetString()
            : null;

    public static string CardJsonOf(string? number) => JsonSerializer.Serialize(new CardData(number), CaseJson.Options);

    private sealed record CardData(string? Number);
}
