using Procedures.Organisations;

namespace Procedures.Api.Portal.Guide;

/// <summary>A printed page for one kind of official.</summary>
/// <param name="Id">the end of its address</param>
/// <param name="Page">what it says</param>
/// <param name="Roles">the posts it is written for</param>
internal sealed record Guide(string Id, Text Name, Type Page, params string[] Roles);

internal static class Guides
{
    public static readonly Guide[] All =
    [
        new(
            "cell",
            new("Bí thư chi bộ", "Cell secretary"),
            typeof(CellGuide),
            Roles.CellSecretary,
            Roles.CellDeputy,
            Roles.Helper,
            Roles.Teller
        ),
        new(
            "officer",
            new("Cán bộ tổ chức", "Organisation officer"),
            typeof(OfficerGuide),
            Roles.OrganisationOfficer,
            Roles.ProvincialOrganisationOfficer
        ),
        new(
            "leader",
            new("Lãnh đạo cấp ủy", "Leader"),
            typeof(LeaderGuide),
            Roles.CommitteeSecretary,
            Roles.StandingDeputySecretary,
            Roles.OrganisationHead,
            Roles.ProvincialOrganisationHead
        ),
        new("clerk", new("Văn thư", "Clerk"), typeof(ClerkGuide), Roles.Clerk),
        new("administrator", new("Quản trị", "Administrator"), typeof(AdministratorGuide), Roles.Administrator),
    ];

    /// <summary>The guide of somebody's own post; who has none reads how a cell works.</summary>
    public static Guide For(IEnumerable<string> roles) =>
        All.LastOrDefault(guide => guide.Roles.Any(roles.Contains)) ?? All[0];
}
