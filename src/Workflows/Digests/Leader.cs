using Procedures.Organisations;

namespace Procedures.Digests;

/// <summary>Somebody who gets a digest on a day.</summary>
/// <param name="Leads">the organisations that the person leads that day, by their own post or for an absent holder</param>
/// <param name="Paths">the paths of those organisations from the province; the person may see what is below them</param>
/// <param name="Administrator">true if the person is notified of parked cases</param>
public sealed record Leader(
    PersonId Person,
    string Name,
    ImmutableArray<OrganisationId> Leads,
    ImmutableArray<string> Paths,
    bool Administrator
)
{
    /// <summary>Returns all leaders of a day, by person. The digest of an absent leader goes to the substitute or deputy.</summary>
    public static ImmutableArray<Leader> List(OrganisationDirectory tree, DateOnly day)
    {
        var leading =
            from organisation in tree.All
            from role in tree.Roles.Leading
            where tree.PostAt(organisation.Id, role, day).Any()
            from holder in tree.Holders(role, organisation.Id, day)
            where holder.How != Holder.OnBehalf
            select (holder.Person, holder.Name, Leads: (OrganisationId?)organisation.Id);
        var administrators =
            from organisation in tree.All
            from post in tree.PostAt(organisation.Id, Roles.Administrator, day)
            where !tree.IsAbsent(post.Person, day)
            select (post.Person, post.Name, Leads: (OrganisationId?)null, organisation.Id);
        var administered = administrators.ToLookup(
            administrator => administrator.Person,
            administrator => administrator.Id
        );
        return
        [
            .. from leader in leading.Concat(
                administrators.Select(administrator => (administrator.Person, administrator.Name, administrator.Leads))
            )
            group leader by leader.Person into person
            orderby person.Key
            let leads = person.Select(entry => entry.Leads).OfType<OrganisationId>().Distinct().ToImmutableArray()
            select new Leader(
                person.Key,
                person.First().Name,
                leads,
                [.. leads.Concat(administered[person.Key]).Distinct().Select(id => tree.PathAt(id, day))],
                administered.Contains(person.Key)
            ),
        ];
    }
}
