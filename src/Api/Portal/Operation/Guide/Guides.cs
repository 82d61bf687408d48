using Procedures.Organisations;

namespace Procedures.Api.Portal.Operation.Guide;

/// <summary>A printed page for one kind of official.</summary>
/// <param name="Id">the end of its address</param>
/// <param name="Page">the component that holds its text</param>
/// <param name="Roles">the posts it is written for</param>
internal sealed record Guide(string Id, Text Name, Type Page, params string[] Roles);

/// <summary>A place in the guide that a search can lead to.</summary>
/// <param name="Words">its searchable text, in both languages</param>
internal sealed record GuidePart(Text Title, string Address, string Words);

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

    /// <summary>Every situation of every topic, then the guides of the posts.</summary>
    public static readonly GuidePart[] Parts =
    [
        .. TopicGuide.All.SelectMany(guide => guide.Sections, PartOf),
        .. All.Select(guide => new GuidePart(guide.Name, $"/guide/{guide.Id}", "hướng dẫn guide")),
    ];

    /// <summary>Returns the guide for a person's own post. A person without one gets the guide to a cell.</summary>
    public static Guide For(IEnumerable<string> roles) =>
        All.LastOrDefault(guide => guide.Roles.Any(roles.Contains)) ?? All[0];

    private static GuidePart PartOf(TopicGuide guide, GuideSection section)
    {
        Text[] texts = [guide.Topic.Name, .. section.Paragraphs];
        var words = texts.Select(text => text.Vi).Concat(texts.Select(text => text.En));
        return new(section.Title, $"{guide.Address}#{section.Id}", string.Join(' ', words));
    }
}
