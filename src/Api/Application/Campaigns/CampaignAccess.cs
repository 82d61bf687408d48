using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Definitions;

namespace Procedures.Api.Application.Campaigns;

/// <summary>A campaign with the viewer's rights in it.</summary>
/// <param name="Knows">the viewer is in the circle of a need-to-know campaign</param>
/// <param name="SeesCase">the viewer may open the launching case</param>
/// <param name="Keeps">the launching step is the viewer's work</param>
public sealed record SeenCampaign(StoredCampaign Stored, Campaign Drawn, bool Knows, bool SeesCase, bool Keeps);

/// <summary>
/// Decides who may read a board. Every unit in the campaign sees its own rows. A campaign that opens need-to-know cases, or was launched
/// from a need-to-know step, is visible only to the circle of the launching case. For everybody else it does not exist.
/// </summary>
public sealed class CampaignAccess(CampaignStore campaigns, CaseStore cases, ReferenceDataCache referenceData)
{
    /// <param name="step">null: the only step that was launched, or the first</param>
    public async Task<SeenCampaign?> FindAsync(
        Viewer viewer,
        CaseId id,
        string? step = null,
        CancellationToken cancel = default
    ) =>
        (await campaigns.OfAsync(id, cancel)).FirstOrDefault(campaign => step is null || campaign.Step == step)
            is { } stored
            ? await SeenAsync(viewer, stored, cancel)
            : null;

    /// <summary>The campaign as each of its units sees it. Null if only a circle may know of it.</summary>
    internal SeenCampaign? ForUnits(StoredCampaign stored) =>
        !stored.Class.IsNeedToKnow() && DrawingOf(stored) is { } drawn
            ? new(stored, drawn, Knows: false, SeesCase: false, Keeps: false)
            : null;

    private Campaign? DrawingOf(StoredCampaign stored) =>
        referenceData.Current.Definitions.Find(stored.Version)?.Nodes.GetValueOrDefault(stored.Step)?.Campaign;

    /// <summary>Returns null if the viewer may not see the campaign.</summary>
    public async Task<SeenCampaign?> SeenAsync(Viewer viewer, StoredCampaign stored, CancellationToken cancel = default)
    {
        if (DrawingOf(stored) is not { } drawn || viewer.IsOpenOnly && stored.Class.IsNeedToKnow())
            return null;
        var found = await cases.FindAsync(viewer.ForReads(), stored.Id, cancel);
        var knows = stored.Class.IsNeedToKnow() && found?.Drawings.Whole == true;
        if (stored.Class.IsNeedToKnow() && !knows)
            return null;
        if (found is null && (await campaigns.WithRowsInAsync(viewer.Paths, [stored.Id], cancel)).Count == 0)
            return null;
        var keeps = await campaigns.IsKeeperAsync(stored, viewer.Person, cancel);
        return new SeenCampaign(stored, drawn, knows, found is not null, keeps);
    }

    /// <summary>
    /// Returns the campaigns that the viewer may see, in the given order. A whole page needs no more database commands than one campaign.
    /// Does not check whether the launching step is the viewer's work.
    /// </summary>
    public async Task<IReadOnlyList<SeenCampaign>> SeenAsync(
        Viewer viewer,
        IReadOnlyCollection<StoredCampaign> list,
        CancellationToken cancel = default
    )
    {
        var found = new List<SeenCampaign>(list.Count);
        if (list.Count == 0)
            return found;
        CaseId[] ids = [.. list.Select(campaign => campaign.Id).Distinct()];
        var (visible, known) = await cases.SeenAsync(viewer.ForReads(), ids, cancel);
        var launching = visible.ToHashSet();
        var own = await campaigns.WithRowsInAsync(viewer.Paths, ids.Where(id => !launching.Contains(id)), cancel);
        foreach (var stored in list)
        {
            var knows = stored.Class.IsNeedToKnow() && launching.Contains(stored.Id) && known.Contains(stored.Id);
            if (stored.Class.IsNeedToKnow() ? knows : launching.Contains(stored.Id) || own.Contains(stored.Id))
                if (DrawingOf(stored) is { } drawn)
                    found.Add(new(stored, drawn, knows, launching.Contains(stored.Id), Keeps: false));
        }
        return found;
    }
}
