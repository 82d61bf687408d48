using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Api.Storage.Cases.FactLoading;

/// <summary>Facts that a single query answers. Many of them are read in one round trip.</summary>
internal static class FactQueries
{
    /// <summary>Returns a fact's query and a function that gives its value afterwards. Returns null if one query is not enough.</summary>
    public static (Query Query, Func<object?> Answer)? Find(FactKey key, Instant now) =>
        key switch
        {
            MemberFact or FormerCellFact => QueryPerson(HistoryOwnerOf(key)!.Value, rows =>
                FromHistory(key, rows, now)
            ),
            AccountFact account => QueryAccount(account),
            RollFact roll => QueryRoll(roll),
            CellFact cell => QueryCell(cell),
            RecordsFact records => QueryRecords(records),
            UnderReviewFact review => QueryReview(review),
            _ => null,
        };

    /// <summary>Reads many facts at once, and batches those about people. Facts that need more than one query are left out.</summary>
    /// <param name="histories">the people's histories that are already read; newly read ones are added</param>
    public static async Task<Dictionary<FactKey, object?>> ReadAsync(
        Func<Query[], Task> read,
        IReadOnlyCollection<FactKey> keys,
        Instant now,
        Dictionary<PersonId, List<MemberRow>>? histories = null
    )
    {
        var historyOf = histories ?? [];
        var accounts = new HashSet<PersonId>();
        PersonId[] unread =
        [
            .. keys.Select(HistoryOwnerOf).OfType<PersonId>().Where(person => historyOf.TryAdd(person, [])),
        ];
        var requests = keys.Where(key =>
                HistoryOwnerOf(key) is null && key is not (AccountFact or RecordsFact { Person: not null })
            )
            .Select(key => (Key: key, Ask: Find(key, now)))
            .Where(entry => entry.Ask is not null)
            .Select(entry => (entry.Key, entry.Ask!.Value.Query, entry.Ask.Value.Answer))
            .ToArray();
        var records = new PeoplesRecords(keys);
        var related = keys.OfType<RelatedFact>().ToArray();
        Query[] queries =
        [
            .. StepStatements.ReadHistories.BuildQueries(unread, row =>
                historyOf[row.Person(5)].Add(MemberJson.Read(row))
            ),
            .. StepStatements.ReadAccounts.BuildQueries(
                keys.OfType<AccountFact>().Select(account => account.Person),
                row => accounts.Add(row.Person(0))
            ),
            .. records.BuildQueries(),
            .. requests.Select(request => request.Query),
        ];
        if (queries.Length > 0)
            await read(queries);
        var found = requests.ToDictionary(request => request.Key, request => request.Answer());
        foreach (var key in keys)
            if (key is AccountFact account)
                found[key] = accounts.Contains(account.Person);
            else if (key is RecordsFact { Person: not null } ofPerson)
                found[key] = records.Answer(ofPerson);
            else if (HistoryOwnerOf(key) is { } person)
                found[key] = FromHistory(key, historyOf[person], now);
        if (related.Length > 0)
            foreach (var (fact, cases) in related.Zip(await RelatedCaseLoader.ReadManyAsync(read, related)))
                found.Add(fact, cases);
        return found;
    }

    private static PersonId? HistoryOwnerOf(FactKey key) =>
        key switch
        {
            MemberFact member => member.Person,
            FormerCellFact former => former.Person,
            _ => null,
        };

    private static object? FromHistory(FactKey key, List<MemberRow> rows, Instant now)
    {
        if (key is FormerCellFact former)
            return MemberHistory.FormerCell(rows, former.On, now);
        return DaysBeforeRegister.KnownOn(rows, ((MemberFact)key).On, now);
    }

    private static (Query, Func<object?>) QueryPerson(PersonId person, Func<List<MemberRow>, object?> answer)
    {
        var rows = new List<MemberRow>();
        return (new(StepStatements.ReadHistory.With(person), row => rows.Add(MemberJson.Read(row))), () =>
            answer(rows)
        );
    }

    private static (Query, Func<object?>) QueryAccount(AccountFact account)
    {
        var hasAccount = false;
        return (new(StepStatements.ReadAccount.With(account.Person), _ => hasAccount = true), () => hasAccount);
    }

    private static (Query, Func<object?>) QueryReview(UnderReviewFact fact)
    {
        var isOpen = false;
        return (
            new(StepStatements.ReadRestricted.With(Concealed.Alias(fact.Person)), row =>
                isOpen |= row.Case(0) != fact.Except
            ),
            () => isOpen
        );
    }

    private static (Query, Func<object?>) QueryRoll(RollFact roll)
    {
        var (query, members) = DaysBeforeRegister.BuildRollQuery(roll.Cell, roll.On);
        return (query, () => members().Select(AsOnRoll).ToImmutableArray());

        static RollMember AsOnRoll((MemberRecord Record, bool HasMail) member) =>
            RollMember.From(member.Record) with
            {
                HasMail = member.HasMail,
            };
    }

    private static (Query, Func<object?>) QueryCell(CellFact cell)
    {
        var (query, members) = DaysBeforeRegister.BuildRollQuery(cell.Cell, cell.On);
        var records = () => members().Select(member => member.Record);
        return (query, () => records().Where(member => !member.TemporaryHere).ToImmutableArray());
    }

    private static (Query, Func<object?>) QueryRecords(RecordsFact fact)
    {
        var records = ImmutableArray.CreateBuilder<RegisterRecord>();
        var call = fact.Person is { } person
            ? StepStatements.ReadRecordsOfPerson.With(Concealed.PersonOf(fact.Kind, person), fact.Kind)
            : StepStatements.ReadRecordsOfPlace.With(fact.Organisation, fact.Kind);
        return (new(call, row => records.Add(RecordOf(row, fact.Kind))), () => records.ToImmutable());
    }

    /// <summary>Columns: id, valid_from, valid_to, data, state.</summary>
    public static RegisterRecord RecordOf(Row row, string kind) =>
        new(row.Long(0), kind, row.Day(1), row.DayOrNull(2), row.DecryptedJson(3), row.TextOrNull(4));

    /// <summary>Reads the records of many people, with one query for each kind.</summary>
    private sealed class PeoplesRecords(IEnumerable<FactKey> keys)
    {
        private readonly Dictionary<(PersonId Person, string Kind), List<RegisterRecord>> found =
            keys.OfType<RecordsFact>()
                .Where(fact => fact.Person is not null)
                .Select(fact => (fact.Person!.Value, fact.Kind))
                .Distinct()
                .ToDictionary(key => key, _ => new List<RegisterRecord>());

        public IEnumerable<Query> BuildQueries() =>
            found.Keys.GroupBy(key => key.Kind, key => key.Person).SelectMany(people => QueriesOf(people.Key, people));

        public ImmutableArray<RegisterRecord> Answer(RecordsFact fact) => [.. found[(fact.Person!.Value, fact.Kind)]];

        private IEnumerable<Query> QueriesOf(string kind, IEnumerable<PersonId> people) =>
            StepStatements.ReadRecordsOfPeople.BuildQueries(
                people.Select(person => Concealed.PersonOf(kind, person)),
                row => found[(row.RevealedPerson(5), kind)].Add(RecordOf(row, kind)),
                kind
            );
    }
}
