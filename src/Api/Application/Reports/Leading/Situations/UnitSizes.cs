using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>Counts the cells, or the committees, at and below an organisation today, at every level.</summary>
internal static class UnitSizes
{
    private static readonly DirectoryCache<(OrganisationId Unit, bool OfCells), int> Sizes = new(
        (tree, day, key) =>
            tree.WithinAt(key.Unit, day).Count(id => OrganisationTypes.IsCell(tree.TypeAt(id, day)) == key.OfCells)
    );

    public static int CellsIn(this ViewContext context, OrganisationId unit) =>
        Sizes.Get(context.Organisations, context.Today, (unit, OfCells: true));

    /// <summary>Counts cells if <paramref name="peer"/> is a cell, otherwise committees.</summary>
    public static int PeersIn(this ViewContext context, OrganisationId unit, OrganisationId peer)
    {
        var isCell = OrganisationTypes.IsCell(context.Organisations.TypeAt(peer, context.Today));
        return Sizes.Get(context.Organisations, context.Today, (unit, isCell));
    }
}
