using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>
/// Creates the cells that a list of members brings with it, or removes them again, inside the transaction of the
/// import.
/// </summary>
public static class NewCellStore
{
    /// <summary>
    /// Checks whether the new cells still fit into the tree. The preview's lines refer to them by id, so the preview is
    /// invalid if they do not.
    /// </summary>
    public static bool CanStillCreate(Import import, OrganisationDirectory directory, DateOnly today)
    {
        var cells = CellsOf(import);
        if (cells.IsEmpty)
            return true;
        var codes = directory.All.Select(organisation => organisation.Code).ToHashSet();
        return cells.All(cell =>
            directory.Find(cell.Id) is null
            && !codes.Contains(cell.Code)
            && directory.Get(cell.Parents[^1].Value!.Value) is var parent
            && parent.Exists(today)
            && !OrganisationTypes.IsCell(directory.TypeAt(parent.Id, today))
        );
    }

    /// <summary>Returns the tree with the cells; null if there are none.</summary>
    public static Task<OrganisationDirectory?> CreateAsync(
        ITransaction transaction,
        Import import,
        OrganisationDirectory directory
    ) => WriteAsync(transaction, [.. CellsOf(import)], directory);

    /// <summary>Removes the cells that are empty again, and that nothing has used. Returns the tree; null if it is unchanged.</summary>
    public static async Task<OrganisationDirectory?> UndoAsync(
        ITransaction transaction,
        Import import,
        OrganisationDirectory directory
    )
    {
        if (CellsOf(import).IsEmpty)
            return null;
        var used = await OrganisationImportStore.UsedSinceAsync(transaction, import, directory);
        var unused = CellsOf(import).Where(cell => !used.Contains(cell.Id)).Select(cell => directory.Get(cell.Id));
        return await WriteAsync(
            transaction,
            [.. unused.Select(cell => OrganisationImportStore.AsRemoved(cell, import))],
            directory
        );
    }

    private static ImmutableArray<Organisation> CellsOf(Import import) => import.Head?.NewCells ?? [];

    private static async Task<OrganisationDirectory?> WriteAsync(
        ITransaction transaction,
        Organisation[] cells,
        OrganisationDirectory directory
    )
    {
        if (cells.Length == 0)
            return null;
        await transaction.WriteAsync([.. cells.SelectMany(OrganisationRows.BuildCalls)]);
        return directory.Replacing(cells, []);
    }
}
