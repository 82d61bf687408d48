namespace Procedures.Organisations;

/// <summary>How much a reader may see of the sanctions of a member or an organisation.</summary>
public enum SanctionVisibility
{
    /// <summary>Nothing, as if there had never been a sanction.</summary>
    Nothing,

    /// <summary>Only the sanctions that are in force.</summary>
    InForce,

    /// <summary>Also those that have lapsed, were changed or annulled.</summary>
    All,
}

/// <summary>
/// Who may see a sanction. The cell's secretary and the committee that manages the member see it while it is in force. The inspection
/// commissions above see all sanctions. Administrators and others who maintain lists see none.
/// </summary>
public static class SanctionRights
{
    private static readonly string[] CommitteeLeaderRoles = [Roles.CommitteeSecretary, Roles.StandingDeputySecretary];

    /// <param name="place">the member's cell, even after an expulsion; or the sanctioned organisation itself</param>
    /// <param name="reader">the person whose posts of today are checked</param>
    public static SanctionVisibility GetVisibility(
        OrganisationId place,
        PersonId reader,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        if (directory.Find(place) is null)
            return SanctionVisibility.Nothing;
        var posts = directory.PostsOf(reader, today).Select(post => (post.Role, post.Organisation)).ToArray();
        var above = directory.AncestorsAt(place, today).ToArray();
        if (posts.Any(post => directory.Roles.IsInspection(post.Role) && above.Contains(post.Organisation)))
            return SanctionVisibility.All;
        var manager = OrganisationTypes.IsCell(directory.TypeAt(place, today))
            ? directory.Place(Places.Grassroots, place, today)
            : directory.Place(Places.Above, place, today);
        return posts.Any(post =>
            post.Organisation == place && post.Role is Roles.CellSecretary or Roles.CommitteeSecretary
            || post.Organisation == manager && CommitteeLeaderRoles.Contains(post.Role)
        )
            ? SanctionVisibility.InForce
            : SanctionVisibility.Nothing;
    }

    /// <summary>Checks whether this level of access allows reading the sanction.</summary>
    public static bool MayRead(this SanctionVisibility visibility, RegisterRecord sanction, DateOnly today) =>
        visibility == SanctionVisibility.All
        || visibility == SanctionVisibility.InForce && Sanctions.IsInForce(sanction, today);
}
