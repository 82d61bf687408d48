using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>A post to which procedures give work, and which has no holder in some organisations.</summary>
/// <param name="Needed">in how many organisations the post gets work</param>
/// <param name="Without">the organisations among them in which nobody holds it or stands in for its holder</param>
/// <param name="StandIns">the posts that do its tasks on its behalf in those organisations</param>
public sealed record VacantPost(
    string Role,
    int Needed,
    ImmutableArray<OrganisationId> Without,
    ImmutableArray<(string Role, bool IsAbove)> StandIns
)
{
    /// <summary>Returns each such post once, however many steps name it. The post with the most vacancies comes first.</summary>
    public static ImmutableArray<VacantPost> List(
        IEnumerable<Definition> workflows,
        OrganisationDirectory directory,
        CompetenceTable competence,
        DateOnly day
    )
    {
        var rolesByPlace =
            from definition in workflows
            from step in definition.HumanSteps
            from who in step.Who
            where who.Role is not null && directory.Roles.IsKnown(who.Role) && !directory.Roles.IsCasePerson(who.Role)
            where who.Of is not null && Places.IsKnown(who.Of)
            group who.Role! by (Place: who.Of!, Matter: who.Of is "decider" or "proposer" ? definition.Matter : "");
        var placesByRole =
            from roles in rolesByPlace
            from organisation in PostCoverage
                .PlacesOf(roles.Key.Place, roles.Key.Matter, directory, competence, day)
                .Distinct()
            from role in roles.Distinct()
            // skip posts that cannot exist there: a cell has no organisation board, so the head of that board is not
            // vacant
            where directory.Roles.Find(role)!.At.Contains(directory.TypeAt(organisation, day))
            group organisation by role;
        var posts = placesByRole.Select(places => From(places.Key, [.. places.Distinct().Order()], directory, day));
        return [.. posts.Where(post => !post.Without.IsEmpty).OrderByDescending(post => post.Without.Length)];
    }

    private static VacantPost From(string role, OrganisationId[] places, OrganisationDirectory directory, DateOnly day)
    {
        var vacant = places
            .Select(place => (Place: place, Holders: directory.Holders(role, place, day)))
            .Where(post => post.Holders.All(holder => holder.How == Holder.OnBehalf))
            .ToArray();
        var standIns = vacant
            .SelectMany(post => post.Holders, (post, holder) => (holder.Role, holder.Organisation != post.Place))
            .Distinct();
        return new(role, places.Length, [.. vacant.Select(post => post.Place)], [.. standIns]);
    }
}
