namespace Procedures.Organisations;

/// <summary>How much somebody is told of the sanctions of a member or an organisation.</summary>
public enum SanctionsTold
{
    /// <summary>As if there had never been one.</summary>
    Nothing,

    /// <summary>While they are in force.</summary>
    InForce,

    /// <summary>Also those that have lapsed, were changed or annulled.</summary>
    All,
}

/// <summary>
/// Who is told of a sanction: while it is in force the secretary of the cell and the committee that manages the member; the inspection commissions above him of all. Administrators
/// and whoever else keeps lists are told nothing.
/// </summary>
public static class SanctionRights
{
    private static readonly string[] Committee = [Roles.CommitteeSecretary, Roles.StandingDeputySecretary];

    /// <param name="place">the cell of the member, also of one who was expelled; or the organisation itself</param>
    /// <param name="reader">whose posts of the day count</param>
    public static SanctionsTold Of(
        OrganisationId place,
        PersonId reader,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        if (directory.Find(place) is null)
            return SanctionsTold.Nothing;
        var posts = directory.PostsOf(reader, today).Select(post => (post.Role, post.Organisation)).ToArray();
        var above = directory.AncestorsAt(place, today).ToArray();
        if (posts.Any(post => directory.Roles.IsInspection(post.Role) && above.Contains(post.Organisation)))
            return SanctionsTold.All;
        var manager = OrganisationTypes.IsCell(directory.TypeAt(place, today))
            ? directory.Place(Places.Grassroots, place, today)
            : directory.Place(Places.Above, place, today);
        return posts.Any(post =>
            post.Organisation == place && post.Role is Roles.CellSecretary or Roles.CommitteeSecretary
            || post.Organisation == manager && Committee.Contains(post.Role)
        )
            ? SanctionsTold.InForce
            : SanctionsTold.Nothing;
    }

    /// <summary>Whether that much lets him read this one.</summary>
    public static bool MayRead(this SanctionsTold told, RegisterRecord sanction, DateOnly today) =>
        told == SanctionsTold.All || told == SanctionsTold.InForce && Sanctions.IsInForce(sanction, today);
}
