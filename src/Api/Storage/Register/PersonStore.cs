using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>Names and histories of people, and who can sign in. The caller decides who may see them.</summary>
public sealed class PersonStore(IDatabase database)
{
    private static readonly Statement OfCell = new(
        "select record, valid_from, valid_to, recorded_at, cause from member_rows where person in (select person from member_rows where organisation = $1:int) order by id"
    );
    private static readonly Statement WithAccount = new("select person, user_name from accounts where enabled");

    public async Task<ImmutableArray<MemberRow>> HistoriesAsync(
        IEnumerable<OrganisationId> cells,
        IEnumerable<PersonId> persons,
        CancellationToken cancel
    )
    {
        var rows = new List<MemberRow>();
        var found = new HashSet<PersonId>();
        var ofCells = cells.Select(cell => new Query(OfCell.With(cell), row => rows.Add(MemberJson.Read(row))));
        await database.ReadAllAsync(ofCells, cancel);
        found.UnionWith(rows.Select(row => row.Person));
        var single = persons
            .Where(person => !found.Contains(person))
            .Distinct()
            .Select(person => new Query(StepStatements.ReadHistory.With(person), row =>
                rows.Add(MemberJson.Read(row))
            ));
        await database.ReadAllAsync(single, cancel);
        return [.. rows];
    }

    public async Task<IReadOnlyDictionary<PersonId, string>> AccountsAsync(CancellationToken cancel)
    {
        var names = new Dictionary<PersonId, string>();
        await database.ReadAsync(
            cancel,
            new Query(WithAccount.With(), row => names.TryAdd(row.Person(0), row.Text(1)))
        );
        return names;
    }

    public async Task<Dictionary<PersonId, string>> NamesAsync(PersonId[] people, CancellationToken cancel)
    {
        await using var db = database.Open();
        return await db
            .Persons.Where(person => people.Contains(person.Id))
            .ToDictionaryAsync(person => person.Id, person => person.Name, cancel);
    }
}
