namespace Procedures.Organisations;

/// <summary>
/// The sectors (loại hình) by which the figures group organisations, such as commune, army or enterprise.
/// </summary>
public static class OrganisationKinds
{
    public const string Commune = "commune",
        Ward = "ward",
        PartyAgency = "party-agency",
        StateAgency = "state-agency",
        PublicService = "public-service",
        PrivateService = "private-service",
        Army = "army",
        Police = "police",
        StateEnterprise = "state-enterprise",
        PrivateEnterprise = "private-enterprise",
        Cooperative = "cooperative",
        Abroad = "abroad",
        Other = "other";

    /// <summary>The id used for organisations whose kind was not entered.</summary>
    public const string Unspecified = "unsaid";

    /// <summary>In the order of the forms.</summary>
    public static readonly ImmutableArray<(string Id, Text Name)> All =
    [
        (Commune, new("Xã", "Commune")),
        (Ward, new("Phường", "Ward")),
        (PartyAgency, new("Cơ quan đảng, đoàn thể", "Party or mass organisation")),
        (StateAgency, new("Cơ quan nhà nước", "State agency")),
        (PublicService, new("Đơn vị sự nghiệp công lập", "Public service unit")),
        (PrivateService, new("Đơn vị sự nghiệp ngoài công lập", "Private service unit")),
        (Army, new("Quân đội", "Army")),
        (Police, new("Công an", "Police")),
        (StateEnterprise, new("Doanh nghiệp có vốn nhà nước", "Enterprise with state capital")),
        (PrivateEnterprise, new("Doanh nghiệp ngoài nhà nước", "Private enterprise")),
        (Cooperative, new("Hợp tác xã", "Cooperative")),
        (Abroad, new("Ngoài nước", "Abroad")),
        (Other, new("Khác", "Other")),
    ];

    public static bool IsKnown(string kind) => All.Any(entry => entry.Id == kind);

    /// <summary>The name shown; an unknown kind shows as its id.</summary>
    public static Text LabelOf(string kind) => All.FirstOrDefault(entry => entry.Id == kind).Name ?? new(kind, kind);
}
