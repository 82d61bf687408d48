using Procedures.Campaigns;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>
/// Limits a board to the grassroots organisations of one kind, area or mark. It can also limit it to the sub-cases that have an optional
/// milestone.
/// </summary>
public sealed record UnitFilter(string? Kind = null, string? Area = null, string? Mark = null)
{
    public static readonly UnitFilter None = new();

    public string? Kind { get; init; } = Kind.NullIfEmpty();
    public string? Area { get; init; } = Area.NullIfEmpty();
    public string? Mark { get; init; } = Mark.NullIfEmpty();

    /// <summary>The procedure to count if the campaign opens several; null for the first.</summary>
    public string? Procedure
    {
        get;
        init => field = value.NullIfEmpty();
    }

    /// <summary>The id of a milestone that only some sub-cases have, such as "đại hội điểm".</summary>
    public string? Only
    {
        get;
        init => field = value.NullIfEmpty();
    }

    public bool Matches(OrganisationId id, OrganisationDirectory directory, DateOnly today) =>
        directory.Get(id) is var organisation
        && (Kind is null || organisation.Kind == Kind)
        && (Area is null || organisation.Area == Area)
        && (Mark is null || IsMarked(id, Mark, directory, today));

    /// <summary>Checks whether an organisation has a mark. A commune's mark applies to everything in it.</summary>
    public static bool IsMarked(OrganisationId id, string mark, OrganisationDirectory directory, DateOnly today) =>
        directory.AncestorsAt(id, today).Prepend(id).Any(organisation => directory.HasFlag(organisation, mark, today));

    /// <summary>Returns the index of the chosen milestone in the campaign; null: all sub-cases are counted.</summary>
    public int? MilestoneIn(Campaign campaign) =>
        campaign
            .Milestones.Index()
            .Where(indexed => indexed.Item is { When: not null, Due: not null } && indexed.Item.Id == Only)
            .Select(indexed => (int?)indexed.Index)
            .FirstOrDefault();
}
