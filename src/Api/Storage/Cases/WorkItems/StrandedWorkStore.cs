using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Cases.WorkItems;

/// <summary>Somebody without an enabled account, and the number of their tasks that only a stand-in can do, or nobody.</summary>
public sealed record StrandedAssignee(
    PersonId Person,
    string Name,
    string Role,
    OrganisationId Organisation,
    int Items
);

/// <summary>Finds open work whose assignees cannot sign in, apart from stand-ins. Restricted work is never among it.</summary>
[Singleton]
public sealed class StrandedWorkStore(IDatabase database)
{
    private const string WithoutAccount =
        "select person from positions union select person from accounts except select person from accounts where enabled";

    private static readonly Statement ReadWithoutAccount = new(WithoutAccount);

    private static readonly ManyStatement ReadAny = new($"select 1 {StrandedWith("$keys:int")} limit 1");

    private static readonly Statement ReadAssignees = new(
        $"""
        select a.person, coalesce((select name from persons where id = a.person), ''), a.role, a.organisation, count(*)
        {StrandedWith(WithoutAccount)}
        group by a.person, a.role, a.organisation order by count(*) desc, a.person limit $1:int
        """
    );

    /// <summary>This runs every minute, so it uses two queries. With one, PostgreSQL would begin with the many tasks, and not with the few people.</summary>
    public async Task<bool> AnyAsync()
    {
        var people = await database.ListAsync(ReadWithoutAccount.With(), row => row.Person(0));
        foreach (var call in ReadAny.Calls(people))
            if (await database.AnyAsync(call))
                return true;
        return false;
    }

    /// <summary>Returns the assignees, those with the most items first.</summary>
    public Task<List<StrandedAssignee>> AssigneesAsync(int limit) =>
        database.ListAsync(ReadAssignees.With(limit), row => new StrandedAssignee(
            row.Person(0),
            row.Text(1),
            row.Text(2),
            row.Organisation(3),
            (int)row.Long(4)
        ));

    private static string StrandedWith(string people) =>
        $"""
            from work_item_assignees a
            join work_items w on w.case_id = a.case_id and w.item = a.item and w.state = 'open' and w.{ByClass.Unrestricted}
            where a.box in ('mine', 'queue') and a.person in ({people})
              and not exists (
                select 1 from work_item_assignees o join accounts c on c.person = o.person and c.enabled
                where o.case_id = a.case_id and o.item = a.item and o.box in ('mine', 'queue')
                  and o.how not in ('{Holder.AsDeputy}', '{Holder.OnBehalf}'))
            """;
}
