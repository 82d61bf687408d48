using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>Goes through the histories of the whole register, a page of people at a time.</summary>
[Singleton]
public sealed class MemberHistoryStore(IDatabase database)
{
    private const int PageSize = 1_000;

    private static readonly Statement ReadLastIdOfPage = new(
        $"select max(p.id) from (select id from persons where id > $1:int order by id limit {PageSize}) p"
    );

    // reads only each person's organisation and state, nothing else
    private static readonly Statement ReadRows = new(
        "select person, organisation, state, valid_from, valid_to, recorded_at, cause from member_rows where person > $1:int and person <= $2:int order by person, id"
    );
    private static readonly Statement ReadName = new("select name from persons where id = $1:int");

    /// <summary>Gives each person's cells and states to <paramref name="onHistory"/>. The list is used again for the next person.</summary>
    public async Task ForEachAsync(Action<List<MemberRow>> onHistory, CancellationToken cancel)
    {
        var history = new List<MemberRow>();
        var after = 0;
        while (await database.SingleAsync(ReadLastIdOfPage.With(after), row => row.IntOrNull(0), cancel) is { } last)
        {
            await database.ReadAsync(cancel, new Query(ReadRows.With(after, last), row =>
                {
                    if (history.Count > 0 && history[0].Person != row.Person(0))
                        EndPerson();
                    var record = new MemberRecord(row.Person(0), "", null, "", "", row.Text(2), row.Organisation(1));
                    history.Add(new(record, row.Day(3), row.DayOrNull(4), row.Instant(5), row.DecryptedText(6)));
                }));
            EndPerson();
            after = last;
        }

        void EndPerson()
        {
            if (history.Count > 0)
                onHistory(history);
            history.Clear();
        }
    }

    public Task<string> NameAsync(PersonId person, CancellationToken cancel) =>
        database.SingleAsync(ReadName.With(person), row => row.Text(0), cancel);
}
