using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Definitions;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>A campaign with the viewer's rights in it.</summary>
/// <param name="HasRestrictedAccess">the campaign is restricted, and the viewer has access</param>
/// <param name="SeesCase">the viewer may open the launching case</param>
/// <param name="IsManager">the viewer manages the campaign: its launching step is assigned to them</param>
public sealed record VisibleCampaign(
    StoredCampaign Stored,
    Campaign Definition,
    bool HasRestrictedAccess,
    bool SeesCase,
    bool IsManager
);

/// <summary>
/// Decides who may read a board. Every unit sees its own rows. A campaign that opens restricted cases, or was launched
/// from a restricted step, is visible only to the people with access to the launching case.
/// </summary>
[Singleton]
public sealed class CampaignAccess(CampaignStore campaigns, CaseStore cases, ReferenceDataCache referenceData)
{
    /// <param name="step">null: the only step that was launched, or the first</param>
    public async Task<VisibleCampaign?> FindAsync(
        Viewer viewer,
        CaseId id,
        string? step = null,
        CancellationToken cancel = default
    ) =>
        (await campaigns.ListForCaseAsync(id, cancel)).FirstOrDefault(campaign => step is null || campaign.Step == step)
            is { } stored
            ? await VisibleAsync(viewer, stored, cancel)
            : null;

    /// <summary>The campaign as its units see it. Null if it is restricted.</summary>
    internal VisibleCampaign? ForUnits(StoredCampaign stored) =>
        !stored.Class.IsNeedToKnow() && stored.DefinitionIn(referenceData.Current) is { } definition
            ? new(stored, definition, HasRestrictedAccess: false, SeesCase: false, IsManager: false)
            : null;

    /// <summary>Returns null if the viewer may not see the campaign.</summary>
    public async Task<VisibleCampaign?> VisibleAsync(
        Viewer viewer,
        StoredCampaign stored,
        CancellationToken cancel = default
    )
    {
        if (
            stored.DefinitionIn(referenceData.Current) is not { } definition
            || viewer.HidesRestricted && stored.Class.IsNeedToKnow()
        )
            return null;
        var found = await cases.FindAsync(viewer.ForReads(), stored.Id, cancel);
        var hasRestrictedAccess = stored.Class.IsNeedToKnow() && found?.Definitions.ShowsSecrets == true;
        if (stored.Class.IsNeedToKnow() && !hasRestrictedAccess)
            return null;
        if (found is null && (await campaigns.FindWithRowsInUnitsAsync(viewer.Paths, [stored.Id], cancel)).Count == 0)
            return null;
        var isManager = await campaigns.IsAssigneeAsync(stored, viewer.Person, cancel);
        return new VisibleCampaign(stored, definition, hasRestrictedAccess, found is not null, isManager);
    }

    /// <summary>
    /// Returns the campaigns that the viewer may see, in the given order. A whole page needs no more database commands than one campaign.
    /// Does not check whether the launching step is the viewer's work.
    /// </summary>
    public async Task<IReadOnlyList<VisibleCampaign>> VisibleAsync(
        Viewer viewer,
        IReadOnlyCollection<StoredCampaign> list,
        CancellationToken cancel = default
    )
    {
        var found = new List<VisibleCampaign>(list.Count);
        if (list.Count == 0)
            return found;
        CaseId[] ids = [.. list.Select(campaign => campaign.Id).Distinct()];
        var (visible, withRestrictedAccess) = await cases.VisibilityAsync(viewer.ForReads(), ids, cancel);
        var visibleCases = visible.ToHashSet();
        var withViewerRows = await campaigns.FindWithRowsInUnitsAsync(
            viewer.Paths,
            ids.Where(id => !visibleCases.Contains(id)),
            cancel
        );
        foreach (var stored in list)
        {
            var seesCase = visibleCases.Contains(stored.Id);
            var isRestricted = stored.Class.IsNeedToKnow();
            var hasRestrictedAccess = isRestricted && seesCase && withRestrictedAccess.Contains(stored.Id);
            var isVisible = isRestricted ? hasRestrictedAccess : seesCase || withViewerRows.Contains(stored.Id);
            if (isVisible && stored.DefinitionIn(referenceData.Current) is { } definition)
                found.Add(new(stored, definition, hasRestrictedAccess, seesCase, IsManager: false));
        }
        return found;
    }
}
