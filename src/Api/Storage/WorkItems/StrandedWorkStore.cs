using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Secrecy;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.WorkItems;

/// <summary>Somebody without an enabled account, and how many work items wait for nobody else.</summary>
public sealed record StrandedHolder(PersonId Person, string Name, string Role, OrganisationId Organisation, int Items);

/// <summary>Finds open work that nobody can do, because none of its holders can sign in. Need-to-know work is never among it.</summary>
public sealed class StrandedWorkStore(IDatabase database)
{
    // It begins with the few people who cannot sign in, not with the many work items.
    private static readonly string Stranded = $"""
        from work_item_assignees a
        join work_items w on w.case_id = a.case_id and w.item = a.item and w.state = 'open' and w.{ByClass.Open}
        where a.box in ('mine', 'queue')
          and a.person in (select person from positions union select person from accounts except select person from accounts where enabled)
          and not exists (
            select 1 from work_item_assignees o join accounts c on c.person = o.person and c.enabled
            where o.case_id = a.case_id and o.item = a.item and o.box in ('mine', 'queue'))
        """;

    private static readonly Statement ReadAny = new($"select 1 {Stranded} limit 1");

    private static readonly Statement ReadHolders = new(
        $"""
        select a.person, coalesce((select name from persons where id = a.person), ''), a.role, a.organisation, count(*) {Stranded}
        group by a.person, a.role, a.organisation order by count(*) desc, a.person limit $1:int
        """
    );

    public async Task<bool> AnyAsync() => (await database.ListAsync(ReadAny.With(), _ => true)).Count > 0;

    /// <summary>Returns the holders, those with the most items first.</summary>
    public Task<List<StrandedHolder>> HoldersAsync(int most) =>
        database.ListAsync(ReadHolders.With(most), row => new StrandedHolder(
            row.Person(0),
            row.Text(1),
            row.Text(2),
            row.Organisation(3),
            (int)row.Long(4)
        ));
}
