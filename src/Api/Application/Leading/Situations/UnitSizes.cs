using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Leading.Situations;

/// <summary>How many organisations a unit has today, itself included.</summary>
internal static class UnitSizes
{
    private static readonly DirectoryCache<(OrganisationId Unit, bool OfCells), int> Sizes = new(
        (tree, day, key) =>
            tree.WithinAt(key.Unit, day).Count(id => OrganisationTypes.IsCell(tree.TypeAt(id, day)) == key.OfCells)
    );

    public static int CellsIn(this ViewContext context, OrganisationId unit) =>
        Sizes.Get(context.Organisations, context.Today, (unit, OfCells: true));

    /// <summary>The unit's cells if the example is a cell, otherwise its committees.</summary>
    public static int PeersIn(this ViewContext context, OrganisationId unit, OrganisationId example)
    {
        var isCell = OrganisationTypes.IsCell(context.Organisations.TypeAt(example, context.Today));
        return Sizes.Get(context.Organisations, context.Today, (unit, isCell));
    }
}
