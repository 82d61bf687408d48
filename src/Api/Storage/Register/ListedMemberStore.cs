using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>A member as lists show them.</summary>
/// <param name="Card">the number of the member's card</param>
public sealed record ListedMemberRow(MemberRecord Record, string? Card, string? Email);

/// <summary>Reads the register's data about many people as of a date.</summary>
[Singleton]
public sealed class ListedMemberStore(IDatabase database)
{
    /// <summary>The most people that one query reads.</summary>
    public const int MaxAtOnce = ManyStatement.MaxKeys;
    private static readonly ManyStatement Histories = new(
        "select record, valid_from, valid_to, recorded_at, cause from member_rows where person in ($keys:int) order by person, id"
    );
    private static readonly ManyStatement Cards = new(
        $"""
        select person, number from records
        where kind = '{RecordRow.Card}' and state is null
        and id not in (select replaces from records where replaces is not null)
        and person in ($keys:int) order by id
        """
    );
    private static readonly ManyStatement Emails = new(
        "select id, email from persons where email is not null and id in ($keys:int)"
    );

    /// <summary>Returns the people in the requested order. Unknown people get no row.</summary>
    public async Task<ImmutableArray<ListedMemberRow>> ListAsync(
        IReadOnlyCollection<PersonId> people,
        DateOnly on,
        CancellationToken cancel
    )
    {
        var cards = new Dictionary<PersonId, string?>();
        var emails = new Dictionary<PersonId, string>();
        Query[] queries =
        [
            .. Cards.BuildQueries(people, row => cards[row.Person(0)] = row.TextOrNull(1)),
            .. Emails.BuildQueries(people, row => emails[row.Person(0)] = row.Text(1)),
        ];
        var records = await RecordsAsync(people, on, queries, cancel);
        return
        [
            .. people
                .Where(records.ContainsKey)
                .Select(person => new ListedMemberRow(
                    records[person],
                    cards.GetValueOrDefault(person),
                    emails.GetValueOrDefault(person)
                )),
        ];
    }

    /// <summary>Returns the ids of the office's own columns in which some of the people have a value.</summary>
    /// <param name="findPeople">is not called if the office has no such columns</param>
    public async Task<string[]> CustomColumnIdsAsync(
        Func<Task<PersonId[]>> findPeople,
        DateOnly on,
        CancellationToken cancel = default
    )
    {
        if (!await OwnDetailsMark.IsSetAsync(database, cancel))
            return [];
        var ids = new HashSet<string>(MemberDetails.IdComparer);
        foreach (var block in (await findPeople()).Chunk(MaxAtOnce))
        {
            var records = await RecordsAsync(block, on, [], cancel);
            ids.UnionWith(records.Values.SelectMany(record => record.Details.OwnIds));
        }
        return [.. MemberDetails.Sort(ids)];
    }

    /// <summary>Returns the people who match, in the given order. It stops reading when it has found enough.</summary>
    internal async Task<PersonId[]> MatchingAsync(
        PersonId[] people,
        DetailSearch search,
        int maxResults,
        DateOnly on,
        CancellationToken cancel
    )
    {
        var found = new List<PersonId>();
        foreach (var block in people.Chunk(MaxAtOnce).TakeWhile(_ => found.Count < maxResults))
        {
            var records = await RecordsAsync(block, on, [], cancel);
            found.AddRange(
                block.Where(person => records.TryGetValue(person, out var record) && search.Matches(record.Details))
            );
        }
        return [.. found.Take(maxResults)];
    }

    /// <param name="otherQueries">queries that share the round trip</param>
    private async Task<Dictionary<PersonId, MemberRecord>> RecordsAsync(
        IReadOnlyCollection<PersonId> people,
        DateOnly on,
        Query[] otherQueries,
        CancellationToken cancel
    )
    {
        var records = new Dictionary<PersonId, MemberRecord>(people.Count);
        var history = new List<MemberRow>();
        Query[] queries = [.. Histories.BuildQueries(people, AddHistoryRow), .. otherQueries];
        await database.ReadAllAsync(queries, cancel);
        if (history.Count > 0)
            FinishPerson();
        return records;

        void AddHistoryRow(Row row)
        {
            var read = MemberJson.Read(row);
            if (history.Count > 0 && history[0].Person != read.Person)
                FinishPerson();
            history.Add(read);
        }

        // a person whose history begins later is shown with their first record
        void FinishPerson()
        {
            records[history[0].Person] = MemberHistory.AsOf(history, on, new Instant(long.MaxValue))
                ?? history.MinBy(row => row.ValidFrom)!.Record;
            history.Clear();
        }
    }
}
