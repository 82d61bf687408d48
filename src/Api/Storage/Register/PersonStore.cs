using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register.People;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>Names and histories of people, and who can sign in. The caller decides who may see them.</summary>
[Singleton]
public sealed class PersonStore(IDatabase database)
{
    private static readonly PageCache<OrganisationId, List<(PersonId Person, string Name)>> MembersByCell = new();
    private static readonly PageCache<OrganisationId, List<MemberRow>> RowsByCell = new();
    private static readonly PageCache<PersonId, List<MemberRow>> RowsByPerson = new();

    private static readonly ManyStatement ChangedSince = new(
        """
        select record, valid_from, valid_to, recorded_at, cause from member_rows
        where person in (select person from member_rows where person in ($keys:int) and recorded_at > $1:long)
        order by person, id
        """
    );
    private static readonly Statement OfCell = new(
        "select record, valid_from, valid_to, recorded_at, cause from member_rows where person in (select person from member_rows where organisation = $1:int) order by id"
    );
    private static readonly Statement NamesInCell = new(
        $"select id, name from persons where cell = $1:int and state in ('{MemberStates.Official}', '{MemberStates.Probationary}')"
    );
    private static readonly Statement WithAccount = new("select person, user_name from accounts where enabled");

    public async Task<ImmutableArray<MemberRow>> HistoriesAsync(
        IEnumerable<OrganisationId> cells,
        IEnumerable<PersonId> persons,
        CancellationToken cancel
    )
    {
        var rows = new List<MemberRow>();
        var ofCells = cells.Select(cell => new Query(OfCell.With(cell), row => rows.Add(MemberJson.Read(row))));
        await database.ReadAllAsync(ofCells, cancel);
        var found = rows.Select(row => row.Person).ToArray();
        var ofOtherPeople = persons
            .Except(found)
            .Select(person => new Query(StepStatements.ReadHistory.With(person), row =>
                rows.Add(MemberJson.Read(row))
            ));
        await database.ReadAllAsync(ofOtherPeople, cancel);
        return [.. rows];
    }

    public async Task<IReadOnlyDictionary<PersonId, string>> AccountsAsync(CancellationToken cancel)
    {
        var accounts = await database.ListAsync(
            WithAccount.With(),
            row => (Person: row.Person(0), row.Text(1)),
            cancel
        );
        return accounts.DistinctBy(account => account.Person).ToDictionary();
    }

    /// <summary>Today's members of a cell. Empty for any other organisation.</summary>
    public Task<List<(PersonId Person, string Name)>> MembersOfAsync(OrganisationId cell) =>
        MembersByCell.GetAsync(cell, () =>
            database.ListAsync(NamesInCell.With(cell), row => (row.Person(0), row.Text(1)))
        );

    /// <summary>Returns the people on a cell's lists as the register knew them at a moment.</summary>
    public async Task<List<PersonSummary>> ListedAsync(OrganisationId cell, Instant knownAt)
    {
        var rows = await RowsByCell.GetAsync(cell, () => database.ListAsync(OfCell.With(cell), MemberJson.Read));
        return
        [
            .. rows.GroupBy(row => row.Person)
                .Select(history => PersonSummary.FromHistory(history, knownAt))
                .OfType<PersonSummary>()
                .Where(person => person.Cell == cell && NamesakeGroups.IsListed(person.State)),
        ];
    }

    /// <summary>Returns a person as the register knew them at a moment; null if it did not know them yet.</summary>
    public async Task<PersonSummary?> SummaryAsync(PersonId person, Instant knownAt)
    {
        var rows = await RowsByPerson.GetAsync(person, () =>
            database.ListAsync(StepStatements.ReadHistory.With(person), MemberJson.Read)
        );
        return PersonSummary.FromHistory(rows, knownAt);
    }

    /// <summary>Returns the whole histories of those of these people whose record has changed after a moment.</summary>
    public async Task<ILookup<PersonId, MemberRow>> ChangedSinceAsync(IEnumerable<PersonId> people, Instant since)
    {
        var rows = new List<MemberRow>();
        await database.ReadAllAsync(
            ChangedSince.BuildQueries(people, row => rows.Add(MemberJson.Read(row)), since),
            default
        );
        return rows.ToLookup(row => row.Person);
    }

    public Task<Dictionary<PersonId, PersonSummary>> SummariesAsync(IEnumerable<PersonId> people) =>
        PersonSummary.ReadAsync(database.Reader(default), people);

    public async Task<Dictionary<PersonId, string>> NamesAsync(PersonId[] people, CancellationToken cancel)
    {
        await using var db = database.Open();
        return await db
            .Persons.Where(person => people.Contains(person.Id))
            .ToDictionaryAsync(person => person.Id, person => person.Name, cancel);
    }
}
