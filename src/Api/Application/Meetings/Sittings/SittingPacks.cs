using Procedures.Api.Application.Cases.Content;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Meetings.Sittings;

/// <summary>What the members read before a sitting. It is in Vietnamese, like every paper.</summary>
public sealed record SittingPackView(SittingAgendaView Agenda, IReadOnlyList<PackedItem> Items);

/// <param name="Facts">null: the case no longer waits for this vote</param>
public sealed record PackedItem(SittingItemView Item, DecisionView? Facts);

[Singleton]
public sealed class SittingPacks(SittingQueries sittings, ContentQueries contents, ViewContexts views)
{
    /// <summary>The pack goes to all members, so it contains nothing restricted.</summary>
    public async Task<SittingPackView?> FindAsync(Viewer viewer, CaseId id)
    {
        if (await sittings.AgendaAsync(viewer, id, Language.Vietnamese) is not { IsSitting: true } agenda)
            return null;
        var reader = views.ReaderOf(new(agenda.Case.Organisation.Id));
        if (!viewer.Sees(reader.ForReads().UnitPaths[0]))
            return null;

        var items = new List<PackedItem>();
        foreach (var item in agenda.Items)
            items.Add(new(item, await contents.DecisionAsync(reader, item.Id, Language.Vietnamese)));
        return new(agenda with { Restricted = [] }, items);
    }
}
