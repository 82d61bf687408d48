using System.Runtime.CompilerServices;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Campaigns;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>A subject in the scope of a launch.</summary>
/// <param name="Excluded">why the subject gets no case: an id from the workflow</param>
public sealed record ScopeSubject(
    ScopeKey Key,
    OrganisationId Organisation,
    PersonId? Person,
    string Name,
    string? Excluded = null
)
{
    /// <summary>The number of the subject's case that the campaign adopts; null: there is none.</summary>
    public string? Adopted { get; init; }
}

/// <summary>Reads the register as of a counting day, to determine the scope of a campaign.</summary>
[Singleton]
public sealed class ScopeStore(IDatabase database)
{
    // with more people per page, the data would survive the next garbage collection
    private const int PageSize = 1_000;

    private static readonly Statement ReadPeople = new(
        "select id from persons where unit_path >= $1:text and unit_path < $2:text"
    );
    private static readonly Statement ReadMembers = BuildStatement(HistoryColumn("record")),
        ReadStates = BuildStatement($"p.name, {HistoryColumn("state")}, {HistoryColumn("organisation")}");

    // The SQL prevents a join and the use of the path index: with them PostgreSQL reads the whole province for each page. If several rows
    // of a person cover the day, the one written last counts.
    private static Statement BuildStatement(string columns) =>
        new(
            $"""
            select p.id, {columns} from (select id, name, (select max(n.id) from member_rows n where n.person = persons.id and n.valid_from <= $3:day and (n.valid_to is null or n.valid_to >= $3)) as answers
            from persons where id >= $1:int and id <= $2:int and unit_path || '' >= $4:text and unit_path || '' < $5:text) p order by p.id
            """
        );

    private static string HistoryColumn(string column) =>
        $"(select r.{column} from member_rows r where r.id = p.answers)";

    public Task<OrganisationSnapshot> OrganisationsAsync(
        DateOnly on,
        CancellationToken cancel,
        string path = OrganisationDirectory.Everywhere
    ) => OrganisationSnapshot.ReadAsync(database, on, cancel, path);

    /// <summary>The organisations' congresses and profiles, without their members.</summary>
    public Task<OrganisationSnapshot> RecordsAsync(DateOnly on) =>
        OrganisationSnapshot.FromRecordsAsync(database, on, default);

    /// <summary>The people of a unit, page by page. A page is valid until the next one is asked for.</summary>
    /// <param name="basicFieldsOnly">read only name, state and cell, not the whole record</param>
    public async IAsyncEnumerable<List<MemberRecord>> MembersAsync(
        string path,
        DateOnly on,
        bool basicFieldsOnly,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var end = UnitPaths.EndOf(path);
        var people = await database.ListAsync(ReadPeople.With(path, end), row => row.Int(0), cancel);
        people.Sort();
        var page = new List<MemberRecord>(PageSize);
        foreach (var ids in people.Chunk(PageSize))
        {
            page.Clear();
            await database.ReadAsync(
                cancel,
                new Query((basicFieldsOnly ? ReadStates : ReadMembers).With(ids[0], ids[^1], on, path, end), row =>
                {
                    // some people have no record on that day
                    if (row.TextOrNull(basicFieldsOnly ? 2 : 1) is not { } stateOrRecord)
                        return;
                    page.Add(
                        basicFieldsOnly
                            ? new MemberRecord(
                                row.Person(0),
                                row.Text(1),
                                null,
                                "",
                                "",
                                stateOrRecord,
                                row.Organisation(3)
                            )
                            : MemberJson.Read(database.Cipher.Decrypt(stateOrRecord))
                    );
                })
            );
            yield return page;
        }
    }
}
