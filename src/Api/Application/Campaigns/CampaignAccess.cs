using Procedures.Api.Application.Access;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Application.Campaigns;

/// <summary>A campaign as somebody may see it.</summary>
/// <param name="Knows">he is of the circle of a need-to-know campaign</param>
/// <param name="SeesCase">he may open the launching case</param>
/// <param name="Keeps">the launching step is his work</param>
internal sealed record SeenCampaign(StoredCampaign Stored, Campaign Drawn, bool Knows, bool SeesCase, bool Keeps);

/// <summary>
/// Who may read a board: every unit in it, cut to its own rows. What opens need-to-know cases, or was launched from such a step, is known to the circle of the launching
/// case alone; for all others it does not exist.
/// </summary>
internal sealed class CampaignAccess(CampaignStore campaigns, CaseStore cases, IStore store, ReferenceDataCache register)
{
    private static readonly Statement ReadWork = new(
        "select 1 from work_items w join work_item_assignees a on a.case_id = w.case_id and a.item = w.item where w.case_id = $1 and w.step = $2 and w.state = 'open' and a.person = $3 and a.box in ('mine', 'queue') limit 1", Case, Str, Int);
    private static readonly ManyStatement ReadOwn = new(
        "select distinct c.case_id from campaigns c where c.case_id in ($keys) and exists (select 1 from sub_cases s where s.parent = c.case_id and s.unit_path >= $1 and s.unit_path < $2)", Case, Str, Str);

    /// <param name="step">null: the only step that was launched, or the first</param>
    public async Task<SeenCampaign?> FindAsync(Viewer viewer, CaseId id, string? step = null, CancellationToken cancel = default) =>
        (await campaigns.OfAsync(id, cancel)).FirstOrDefault(one => step is null || one.Step == step) is { } stored ? await SeenAsync(viewer, stored, cancel) : null;

    /// <summary>Null when it does not exist for him.</summary>
    public async Task<SeenCampaign?> SeenAsync(Viewer viewer, StoredCampaign stored, CancellationToken cancel = default)
    {
        if (register.Current.Definitions.Find(stored.Version)?.Nodes.GetValueOrDefault(stored.Step)?.Campaign is not { } drawn || viewer.IsOpenOnly && stored.Class.IsNeedToKnow()) return null;
        var found = await cases.FindAsync(viewer.ForReads(), stored.Id, cancel);
        var knows = stored.Class.IsNeedToKnow() && found?.Drawings.Whole == true;
        if (stored.Class.IsNeedToKnow() && !knows) return null;
        if (found is null && (await WithRowsAsync(viewer, [stored.Id], cancel)).Count == 0) return null;
        var keeps = false;
        await store.ReadAsync(cancel, new Query(ReadWork.With(stored.Id, stored.Step, viewer.Person), _ => keeps = true));
        return new SeenCampaign(stored, drawn, knows, found is not null, keeps);
    }

    /// <summary>Those of a list that exist for him, in its order: as many commands for a page as for one. Whether the launching step is his work is not asked.</summary>
    public async Task<IReadOnlyList<SeenCampaign>> SeenAsync(Viewer viewer, IReadOnlyCollection<StoredCampaign> list, CancellationToken cancel = default)
    {
        var found = new List<SeenCampaign>(list.Count);
        if (list.Count == 0) return found;
        CaseId[] ids = [.. list.Select(one => one.Id).Distinct()];
        var (visible, known) = await cases.SeenAsync(viewer.ForReads(), ids, cancel);
        var launching = visible.ToHashSet();
        var own = await WithRowsAsync(viewer, ids.Where(id => !launching.Contains(id)), cancel);
        foreach (var stored in list)
        {
            var knows = stored.Class.IsNeedToKnow() && launching.Contains(stored.Id) && known.Contains(stored.Id);
            if (stored.Class.IsNeedToKnow() ? knows : launching.Contains(stored.Id) || own.Contains(stored.Id))
                if (register.Current.Definitions.Find(stored.Version)?.Nodes.GetValueOrDefault(stored.Step)?.Campaign is { } drawn) found.Add(new(stored, drawn, knows, launching.Contains(stored.Id), Keeps: false));
        }
        return found;
    }

    /// <summary>Those that count somebody in a unit of his.</summary>
    private async Task<HashSet<CaseId>> WithRowsAsync(Viewer viewer, IEnumerable<CaseId> launching, CancellationToken cancel)
    {
        var found = new HashSet<CaseId>();
        CaseId[] ids = [.. launching];
        Query[] queries = [.. viewer.Paths.SelectMany(path => ReadOwn.Of(ids, row => found.Add(row.Case(0)), path, SubCaseStore.EndOf(path)))];
        if (queries.Length > 0) await store.ReadAsync(cancel, queries);
        return found;
    }
}
